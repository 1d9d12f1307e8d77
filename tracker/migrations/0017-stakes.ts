/** What was at stake when a person decided. Decisions of before have none, and hold for any. */
export default 'alter table exception_acts add column money numeric';
