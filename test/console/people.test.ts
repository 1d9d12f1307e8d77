/** Who is at the console: logging in, what each role sees, saved views, and what a page says when the API refuses or is away. */
import { AxeBuilder } from '@axe-core/playwright';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ensureConsole } from '../../console/build.ts';
import type { AuditList } from '../../tracker/api/contract.ts';
import { startBrowser } from '../support/browser.ts';
import { PASSWORD, type Stand, startStand } from '../tracker/api-support.ts';
import { heading, open, settled } from './browse.ts';

let stand: Stand;
let browser: Browser;
let folder: string;
beforeAll(async () => {
  folder = await ensureConsole(() => {});
  [stand, browser] = await Promise.all([startStand({ console: folder }), startBrowser()]);
});
afterAll(async () => {
  await browser?.close();
  await stand?.[Symbol.asyncDispose]();
});

const refused = async (actor: string): Promise<string[]> => {
  const { items } = await (await stand.login('olga')).get<AuditList>(`/audit?actor=${actor}&limit=100`);
  return items.flatMap(({ outcome, act, target }) => (outcome === 'Refused' ? [`${act} ${target}`] : []));
};
async function logIn(page: Page, user: string, password = PASSWORD): Promise<void> {
  await page.getByRole('textbox', { name: 'User' }).fill(user);
  await page.getByRole('textbox', { name: 'Password' }).fill(password);
  await page.keyboard.press('Enter');
}
async function as(user: string, path: string, timezoneId?: string): Promise<Page & AsyncDisposable> {
  const page = await open(browser, stand.url, timezoneId);
  await page.goto(path);
  await logIn(page, user);
  await page.locator('.live.on').waitFor();
  await settled(page);
  return page;
}

describe('logging in', () => {
  it('by keyboard; a wrong password is said, and the page asked for comes after', async () => {
    await using page = await open(browser, stand.url);
    await page.goto('/transactions?state=Open&partner=globex');
    await heading(page, 'Log in');
    expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
    await logIn(page, 'olga', 'guessed');
    await page.getByRole('alert').waitFor();
    await logIn(page, 'olga');
    await heading(page, 'Transactions');
    await page.getByRole('link', { name: 'PO-2' }).waitFor();
    expect(await page.getByRole('link', { name: 'PO-1' }).count()).toBe(0);
    expect(new URL(page.url()).search).toBe('?state=Open&partner=globex');
  });

  it('a session that ends while one reads asks for a login, and leads back', async () => {
    await using page = await as('olga', '/exceptions');
    await page.context().clearCookies();
    await page.getByRole('link', { name: 'Partners', exact: true }).click();
    await heading(page, 'Log in');
    await logIn(page, 'olga');
    await heading(page, 'Partners');
  });

  it('who logs out is out', async () => {
    await using page = await as('vera', '/');
    await page.getByRole('button', { name: 'Log out' }).click();
    await heading(page, 'Log in');
    await page.goto('/transactions');
    await heading(page, 'Log in');
  });

  it('who comes next in the same tab sees nothing of the one before', async () => {
    await using page = await as('olga', '/transactions');
    await page.getByRole('link', { name: 'PO-1' }).waitFor();
    await page.context().clearCookies();
    await page.getByRole('link', { name: 'Partners', exact: true }).click();
    await logIn(page, 'globex-user');
    await page.getByText('· globex').waitFor();
    await page.route('**/api/v1/transactions', () => {});
    await page.getByRole('link', { name: 'Transactions', exact: true }).click();
    await heading(page, 'Transactions');
    expect(await page.getByRole('link', { name: 'PO-1' }).count()).toBe(0);
  });
});

it('runbooks are read without a login, at the alert that led there', async () => {
  await using page = await open(browser, stand.url);
  await page.route('**/api/**', (route) => route.abort());
  await page.goto('/runbooks.html#crossdocklost');
  await page.getByRole('heading', { name: 'CrossdockLost' }).waitFor();
  expect(await page.evaluate('document.querySelector(":target").getBoundingClientRect().top < innerHeight')).toBe(true);
  const steps = 'getComputedStyle(document.querySelector("article ol"))';
  expect(await page.evaluate(`${steps}.listStyleType`)).toBe('decimal');
  expect(await page.evaluate(`${steps}.paddingLeft`)).not.toBe('0px');
});

describe('what somebody types stays', () => {
  const comment = async (page: Page): Promise<Locator> => {
    await page.getByRole('checkbox', { name: /PO-1/ }).first().check();
    await page.getByRole('button', { name: 'Comment', exact: true }).click();
    const dialog = page.getByRole('dialog', { name: 'Comment' });
    await dialog.getByRole('textbox', { name: 'Comment' }).fill('asked Ms Wu');
    return dialog;
  };
  const send = async (page: Page, dialog: Locator): Promise<void> => {
    await dialog.getByRole('button', { name: 'Comment' }).click();
    await page.getByText('1 exception commented on').waitFor();
  };

  it('when the session ends: the login comes above it', async () => {
    await using page = await as('olga', '/exceptions');
    const dialog = await comment(page);
    await page.context().clearCookies();
    await dialog.getByRole('button', { name: 'Comment' }).click();
    await heading(page, 'Log in');
    await logIn(page, 'olga');
    await page.getByRole('dialog', { name: 'Log in' }).waitFor({ state: 'detached' });
    await send(page, dialog);
  });

  it('when one logs in anew in another tab: the act goes with the new token', async () => {
    await using page = await as('olga', '/exceptions');
    const dialog = await comment(page);
    await page.request.post('/api/v1/session', { data: { user: 'olga', password: PASSWORD } });
    await send(page, dialog);
  });

  it('when what it is about leaves the list', async () => {
    await using page = await as('olga', '/exceptions');
    const dialog = await comment(page);
    await stand.database.query('update exceptions set snoozed_until = $1', [Date.now() + 3_600_000]);
    // So that it is told.
    await stand.database.query('update transactions set changed_at = changed_at + 1');
    await page.getByText('No exceptions').waitFor();
    await send(page, dialog);
  });
});

it('the day on which an order is due is that of the calendar, also west of UTC', async () => {
  await using page = await as('vera', '/transactions/inbound/PO-1', 'America/Los_Angeles');
  await page.getByText('due 9 Mar 2026').waitFor();
});

describe('roles', () => {
  it('a partner comes to its own orders; nothing that it may not see is offered, or asked for behind its back', async () => {
    await using page = await as('globex-user', '/');
    await heading(page, 'Transactions');
    const pages = page.getByRole('navigation', { name: 'Pages' }).getByRole('link');
    const names = await pages.allInnerTexts();
    expect(names).toEqual(['Today', 'Transactions', 'Exceptions', 'Partners', 'Measures']);
    for (const name of names) {
      await pages.filter({ hasText: name }).click();
      await heading(page, name);
      await settled(page);
      expect(await page.getByRole('alert').count(), name).toBe(0);
      expect(await page.locator('main').innerText(), name).not.toMatch(/acme|PO-1\b/i);
    }
    await page.goto('/transactions/inbound/PO-2');
    await heading(page, 'PO-2');
    await page.getByRole('link', { name: 'Order', exact: true }).click();
    await settled(page);
    expect(await page.getByRole('button', { name: /Record a fact|Resend|Hold|Edit/ }).count()).toBe(0);
    await page.goto('/dead-letters');
    await heading(page, 'Not available for your role');
    await page.goto('/transactions/inbound/PO-1');
    await page.getByRole('alert').getByText('not found', { exact: false }).waitFor();
    expect(await refused('globex-user')).toEqual([]);
  });

  it('a viewer sees all but the audit and contents, and no button that acts', async () => {
    await using page = await as('vera', '/');
    const names = await page.getByRole('navigation', { name: 'Pages' }).getByRole('link').allInnerTexts();
    expect(names.join()).toContain('Dead letters');
    expect(names.join()).not.toContain('Audit');
    for (const path of [
      '/exceptions',
      '/transactions/inbound/PO-1',
      '/documents/order-PO-1',
      '/dead-letters',
      '/replays',
      '/integrations',
    ]) {
      await page.goto(path);
      await settled(page);
      const acts = page
        .locator('main')
        .getByRole('button', { name: /Assign|Resolve|Record|Resend|Edit|Replay|Discard|Hold/ });
      expect(await acts.count(), path).toBe(0);
    }
    expect(await refused('vera')).toEqual([]);
  });

  it('what was allowed when the page was opened and is refused now is said in the dialog, with what to do', async () => {
    await using page = await as('olga', '/integrations');
    await page.route('**/api/v1/holds', (route) =>
      route.fulfill({
        status: 403,
        contentType: 'application/problem+json',
        json: {
          type: 'about:blank',
          title: 'Forbidden',
          status: 403,
          detail: 'this needs the role Operator; you are Viewer',
        },
      }),
    );
    await page.getByRole('button', { name: 'Hold' }).first().click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Reason' }).fill('month end');
    await dialog.getByRole('button', { name: 'Hold' }).click();
    await dialog.getByRole('alert').getByText('Ask somebody who has the required role').waitFor();
    expect(await dialog.getByRole('textbox', { name: 'Reason' }).inputValue()).toBe('month end');
  });
});

describe('saved views', () => {
  it('filters are kept under a name, shared with all, and deleted by whose they are', async () => {
    await using page = await as('olga', '/transactions?state=Open&exception=true');
    await page.getByText('Views', { exact: true }).click();
    await page.getByRole('button', { name: 'Save these filters' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Name' }).fill('To look at');
    await dialog.getByRole('checkbox', { name: 'Share with everyone' }).check();
    await dialog.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('link', { name: 'To look at' }).waitFor();

    await using other = await as('vera', '/transactions');
    await other.getByText('Views', { exact: true }).click();
    expect(await other.getByRole('button', { name: /^Delete the view/ }).count()).toBe(0);
    await other.getByRole('link', { name: 'To look at' }).click();
    await other.waitForURL(
      (url) => url.searchParams.get('exception') === 'true' && url.searchParams.get('state') === 'Open',
    );
    await other.getByRole('button', { name: 'With exception', pressed: true }).waitFor();

    await page.getByRole('button', { name: 'Delete the view To look at' }).click();
    await page.getByRole('link', { name: 'To look at' }).waitFor({ state: 'detached' });
  });
});

it('who presses Enter before a slow answer came is led to the order all the same', async () => {
  await using page = await as('olga', '/partners');
  const pressed = Promise.withResolvers<void>();
  await page.route('**/api/v1/transactions?*', async (route) => {
    await pressed.promise;
    await route.continue().catch(() => {});
  });
  await page.keyboard.press('/');
  await page.keyboard.type('S-1');
  await page.keyboard.press('Enter');
  pressed.resolve();
  await heading(page, 'PO-1');
});

it('what somebody recorded by mistake is taken back where it stands', async () => {
  await using page = await as('olga', '/transactions/inbound/PO-2');
  await page.getByRole('button', { name: 'Record a fact' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox', { name: 'Milestone' }).selectOption('Confirmed');
  await dialog.getByRole('textbox', { name: 'Source' }).fill('by phone, Ms Wu');
  await dialog.getByRole('button', { name: 'Record' }).click();
  await page.getByRole('button', { name: 'Withdraw' }).click();
  await dialog.getByRole('textbox', { name: 'Reason' }).fill('it was PO-1');
  await dialog.getByRole('button', { name: 'Withdraw' }).click();
  await page.getByText('“by phone, Ms Wu”').waitFor({ state: 'detached' });
  const { items } = await (await stand.login('olga')).get<AuditList>('/audit?act=FactWithdrawn');
  expect(items).toMatchObject([{ actor: 'olga', reason: 'it was PO-1', target: 'Transaction/inbound/PO-2' }]);
});

it('an order is found by its number in small letters, and by a pallet as a scanner reads it', async () => {
  await using page = await as('olga', '/partners');
  for (const typed of ['po-1', '(00)340123450000000018', '00340123450000000018']) {
    await page.keyboard.press('/');
    await page.getByRole('combobox', { name: /^Find/ }).fill(typed);
    await page.getByRole('option', { name: /PO-1/ }).waitFor();
    await page.keyboard.press('Escape');
  }
});

it('a cancelled replay says which documents it left, by their numbers', async () => {
  await using page = await as('olga', '/partners');
  const of = { document: 'd1', type: 'order.v1', keys: [{ name: 'purchaseOrder', value: 'PO-7' }] };
  const replay = {
    ...{
      name: 'r',
      reason: 'month end',
      mode: 'Run',
      state: 'Cancelled',
      selector: {},
      selected: 1,
      done: 0,
      failed: 0,
    },
    ...{ approvals: [], outcomes: [{ ...of, outcome: 'Waiting', message: 'goes through order again' }] },
  };
  await page.route('**/api/v1/replays', (route) => route.fulfill({ json: { items: [replay] } }));
  await page.getByRole('link', { name: 'Replays', exact: true }).click();
  await page.getByRole('button', { name: 'Outcomes' }).click();
  const row = page.getByRole('dialog').getByRole('listitem');
  expect(await row.innerText()).toMatch(/^Order PO-7\s+Not sent$/);
});

it('days that a list is narrowed to are those of the clock on the wall', async () => {
  await using page = await as('olga', '/partners', 'America/Chicago');
  const asked = page.waitForRequest(/\/api\/v1\/transactions\?.*from=/);
  await page.goto('/transactions?from=2026-03-02&to=2026-03-03');
  const { searchParams } = new URL((await asked).url());
  expect([searchParams.get('from'), searchParams.get('to')]).toEqual([
    '2026-03-02T06:00:00.000Z',
    '2026-03-03T06:00:00.000Z',
  ]);
});

it('as many orders are said to be late as the link beside it lists', async () => {
  await using page = await as('olga', '/partners');
  await page.route('**/api/v1/overview', async (route) => {
    const answer = await route.fetch();
    const sla = [{ policy: 'p', objective: 'Matched', pending: 0, warning: 0, breached: 2, met: 5, metLate: 3 }];
    await route.fulfill({ json: { ...((await answer.json()) as object), sla } });
  });
  await page.getByRole('link', { name: 'Overview', exact: true }).click();
  await page.getByRole('link', { name: '2 late', exact: true }).waitFor();
  await page.getByText('3 done late').waitFor();
});

describe('documents of which nothing makes an order', () => {
  it('are found by their numbers, from the field at the top and on the page of results', async () => {
    await using page = await as('olga', '/');
    await page.keyboard.press('/');
    await page.keyboard.type('PO-3');
    await page.getByRole('option', { name: 'Response Failed · PO-3' }).waitFor();
    await page.keyboard.press('Enter');
    await heading(page, 'Response');
    await page.goto('/transactions?q=PO-3');
    await page.getByText('No order has this number').waitFor();
    await page.getByRole('table', { name: 'Documents' }).getByRole('link', { name: 'Response' }).waitFor();
    await page.goto('/transactions?q=PO-404');
    await page.getByText('No order or document has that number').waitFor();
  });

  it('are listed where there is no BusinessProcess yet', async () => {
    await using page = await as('olga', '/');
    await page.route('**/api/v1/transactions', (route) => route.fulfill({ json: { items: [] } }));
    await page.getByRole('link', { name: 'Transactions', exact: true }).click();
    await page.getByText('once a BusinessProcess defines which belong together').waitFor();
    expect(await page.getByRole('table', { name: 'Documents' }).locator('tbody tr').count()).toBe(7);
  });
});

describe('when the API is away', () => {
  it('a page says so, keeps what it showed, and goes on by itself when the API is back', async () => {
    await using page = await as('olga', '/transactions');
    await page.getByRole('link', { name: 'PO-1' }).waitFor();
    await page.route('**/api/v1/**', (route) => route.abort());
    await page.getByRole('link', { name: 'Partners', exact: true }).click();
    await page.getByRole('alert').getByText('Crossdock is not responding').waitFor();
    await page.getByRole('link', { name: 'Transactions', exact: true }).click();
    await page.getByRole('alert').waitFor();
    await page.getByRole('link', { name: 'PO-1' }).waitFor();
    await page.unroute('**/api/v1/**');
    await page.getByRole('alert').waitFor({ state: 'detached' });
  });

  it('an address that is none shows a page, not an empty one', async () => {
    await using page = await as('olga', '/transactions/inbound/%E0%A4%A');
    await heading(page, 'Page not found');
  });
});
