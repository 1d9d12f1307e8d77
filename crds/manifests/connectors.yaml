apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: connectors.crossdock.dev
spec:
  group: crossdock.dev
  scope: Namespaced
  names: {kind: Connector, listKind: ConnectorList, plural: connectors, singular: connector, shortNames: [conn], categories: [crossdock]}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status', description: Whether the resource is working as specified}
    - {name: Reason, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason', description: Why it is or is not ready}
    - {name: Kind, type: string, jsonPath: .status.connector, description: Type of the connector}
    - {name: Target, type: string, jsonPath: .status.target, description: 'Target address, without credentials'}
    - {name: Impact, type: string, priority: 1, jsonPath: .status.impact, description: Documents waiting for the connector}
    - {name: Message, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message', description: Details of the reason}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp, description: Time since creation}
    schema:
      openAPIV3Schema:
        type: object
        description: A Connector describes an external system and how to reach it. Exactly one of http, directory, sftp, amqp, as2 and mail.
        required: [spec]
        x-kubernetes-validations:
        - rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must be a DNS label: at most 63 lower case letters, digits and -, no dots'
        properties:
          apiVersion: {type: string, description: 'Always `crossdock.dev/v1alpha1`.'}
          kind: {type: string, description: Always `Connector`.}
          metadata: {type: object}
          spec:
            type: object
            description: How to connect to the system, and the limits to observe.
            x-kubernetes-validations:
            - rule: '[has(self.http), has(self.directory), has(self.sftp), has(self.amqp), has(self.as2), has(self.mail)].filter(x, x).size() == 1'
              message: 'a Connector needs exactly one of http, directory, sftp, amqp, as2, mail'
            properties:
              http:
                type: object
                description: A system that is called by HTTP.
                required: [url]
                properties:
                  url:
                    type: string
                    minLength: 8
                    maxLength: 1024
                    pattern: ^https?://[^\s/?#@]+(/[^\s?#]*)?$
                    description: Base URL to which a destination's path is appended, e.g. `https://erp.example.com/api`. Must not contain a user, password, query or fragment.
                  auth:
                    type: object
                    description: Credentials that each request carries. Exactly one of apiKey, basic, bearer and oauth2.
                    x-kubernetes-validations:
                    - rule: '[has(self.apiKey), has(self.basic), has(self.bearer), has(self.oauth2)].filter(x, x).size() == 1'
                      message: 'auth needs exactly one of apiKey, basic, bearer, oauth2'
                    properties:
                      apiKey:
                        type: object
                        description: A key in a header.
                        required: [secretKeyRef]
                        properties:
                          header: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z0-9-]+$', description: 'Name of the header. Default: `X-API-Key`.'}
                          secretKeyRef:
                            type: object
                            description: Secret key that holds the value.
                            required: [name, key]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret in this namespace.}
                              key: {type: string, minLength: 1, maxLength: 253, pattern: '^[-._a-zA-Z0-9]+$', description: Key in the Secret.}
                      basic:
                        type: object
                        description: HTTP Basic.
                        required: [secretRef]
                        properties:
                          secretRef:
                            type: object
                            description: Secret with the keys `username` and `password`.
                            required: [name]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret.}
                      bearer:
                        type: object
                        description: 'A token in `Authorization: Bearer …`.'
                        required: [secretKeyRef]
                        properties:
                          secretKeyRef:
                            type: object
                            description: Secret key that holds the value.
                            required: [name, key]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret in this namespace.}
                              key: {type: string, minLength: 1, maxLength: 253, pattern: '^[-._a-zA-Z0-9]+$', description: Key in the Secret.}
                      oauth2:
                        type: object
                        description: |-
                          An OAuth 2.0 (RFC 6749) access token, sent in `Authorization: Bearer …`. The token is reused across requests and renewed before it expires.
                        required: [tokenUrl, secretRef]
                        x-kubernetes-validations:
                        - rule: "(has(self.grant) && self.grant == 'JwtBearer') == (has(self.assertion) && has(self.assertion.subject))"
                          message: 'assertion.subject is required with grant: JwtBearer, and not allowed otherwise'
                        properties:
                          tokenUrl:
                            type: string
                            minLength: 8
                            maxLength: 1024
                            pattern: ^https?://[^\s/?#@]+(/[^\s#]*)?$
                            description: Token endpoint of the server, e.g. `https://login.example.com/oauth2/token`. Without user, password and fragment.
                          secretRef:
                            type: object
                            description: |-
                              Secret with the keys `client_id` and `client_secret`, or with `assertion`, `client_id` and `tls.key`. Its annotation `crossdock.dev/hosts`
                              must list the hosts of `tokenUrl` and `url`.
                            required: [name]
                            properties:
                              name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret.}
                          grant:
                            type: string
                            enum: [ClientCredentials, Password, JwtBearer]
                            description: |-
                              Grant type. ClientCredentials: a token for the client itself. Password: for the user whose `username` and `password` are also in the Secret.
                              JwtBearer: for the user `assertion.subject`, using only the assertion. Default: ClientCredentials.
                          assertion:
                            type: object
                            description: |-
                              Authenticates with a signed JWT (RFC 7523) instead of a `client_secret`. The Secret holds the PEM private key as `tls.key`, and identifies
                              it to the server by either a key ID as `kid` or a certificate as `tls.crt`, whose thumbprint is sent as `x5t#S256`.
                            properties:
                              algorithm: {type: string, enum: [PS256, RS256, ES256], description: 'Signing algorithm. PS256 and RS256 need an RSA key, ES256 a P-256 key. Default: PS256.'}
                              audience: {type: string, minLength: 1, maxLength: 1024, description: 'Audience (`aud`) of the assertion, e.g. `https://login.salesforce.com`. Default: `tokenUrl`.'}
                              subject: {type: string, minLength: 1, maxLength: 256, description: 'User for whom the token is requested (`sub`), with grant JwtBearer, e.g. `crossdock@shop.example`.'}
                          scopes:
                            type: array
                            minItems: 1
                            maxItems: 32
                            description: 'Scopes to request. They are also included in an assertion. Default: the server''s default scopes.'
                            items: {type: string, minLength: 1, maxLength: 512, pattern: '^[!#-\[\]-~]+$', description: 'One scope, e.g. `https://erp.example.com/.default`.'}
                          audience: {type: string, minLength: 1, maxLength: 1024, description: 'Audience of the token, for servers that require an `audience` parameter. Default: none is sent.'}
                  headers:
                    type: array
                    maxItems: 16
                    description: 'Additional headers for every request, e.g. `If-Match` or the key of an API gateway.'
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [name]
                    items:
                      type: object
                      description: One header. Exactly one of value and secretKeyRef.
                      required: [name]
                      x-kubernetes-validations:
                      - rule: has(self.value) != has(self.secretKeyRef)
                        message: 'a header needs exactly one of value, secretKeyRef'
                      properties:
                        name: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Za-z0-9-]+$', description: 'Name of the header.'}
                        value: {type: string, minLength: 1, maxLength: 1024, pattern: '^[!-~]([ -~]*[!-~])?$', description: 'Value of the header, in plain text. Anyone who can read the resource can see it.'}
                        secretKeyRef:
                          type: object
                          description: Secret key that holds the value.
                          required: [name, key]
                          properties:
                            name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret in this namespace.}
                            key: {type: string, minLength: 1, maxLength: 253, pattern: '^[-._a-zA-Z0-9]+$', description: Key in the Secret.}
                  csrf:
                    type: object
                    description: |-
                      For systems that require a session's CSRF token, such as SAP. The token is fetched by GET with `X-CSRF-Token: Fetch`, sent with the session
                      cookies, and fetched again when the system requires a new one.
                    properties:
                      path: {type: string, maxLength: 1024, pattern: '^/[^\s#]*$', description: 'Path that returns the token, starting with / and appended to `url`, e.g. the service path `/API_SALES_ORDER_SRV/`. Default: the URL itself.'}
                  outcomes:
                    type: array
                    maxItems: 32
                    description: |-
                      Rules that classify the response to everything sent through this Connector, including documents for a Partner that uses it as a channel.
                      They are checked after the destination's `outcomes`, and the first whose `when` is true applies. Default, by status: as for a destination.
                    items:
                      type: object
                      description: One outcome rule.
                      required: [when, result]
                      x-kubernetes-validations:
                      - rule: "!has(self.after) || self.result == 'Retry'"
                        message: 'after is only allowed with result: Retry'
                      - rule: "!has(self.owner) || self.result in ['Park', 'DeadLetter']"
                        message: 'owner is only allowed with result: Park or DeadLetter'
                      properties:
                        when: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata condition over `status`, `headers` and `body` of the response.'}
                        result: {type: string, enum: [Delivered, Retry, Park, DeadLetter], description: 'Delivered: the delivery succeeded. Retry: try again later. Park: keep the document for manual attention. DeadLetter: give up and make it a dead letter.'}
                        after: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Time until the next attempt, rounded up to a step of the retry ladder, e.g. `24h`. Only with result Retry. Default: the backoff set in `delivery`.'}
                        owner: {type: string, minLength: 1, maxLength: 128, description: 'Who is responsible for the document, e.g. `master-data`. Only with result Park or DeadLetter. Default: no owner.'}
                  tls:
                    type: object
                    description: 'Certificates for a private CA and for mTLS. They also apply to `tokenUrl`.'
                    required: [secretRef]
                    properties:
                      secretRef:
                        type: object
                        description: |-
                          Secret, e.g. of type `kubernetes.io/tls`, with `ca.crt` if the server uses a private CA (trusted in addition to the public ones), and with
                          `tls.crt` and `tls.key` if the server requires a client certificate (mTLS).
                        required: [name]
                        properties:
                          name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret.}
                  poll:
                    type: object
                    description: |-
                      A list endpoint to poll by GET, for an Integration that uses this Connector as its source. Each row is a document and is accepted only once.
                      The response is a JSON array of objects or NDJSON.
                    required: [path]
                    x-kubernetes-validations:
                    - rule: self.path.contains('{cursor}') == has(self.cursor)
                      message: 'cursor is required if the path contains {cursor}, and not allowed otherwise; example: /orders?updatedSince={cursor}'
                    - rule: '!has(self.mark) || has(self.identity)'
                      message: 'mark needs identity, because marking may change a row, which would then count as a new document'
                    properties:
                      path:
                        type: string
                        minLength: 1
                        maxLength: 1024
                        pattern: ^/[^\s#]*$
                        description: |-
                          Path appended to `url`, starting with /, e.g. `/orders?state=released&updatedSince={cursor}`. If the list does not link to its next page,
                          use `{page}` (1, 2, 3 …), `{pageIndex}` (0, 1, 2 …) or `{offset}` (rows so far); pages are requested until one is empty.
                      rows: {type: string, maxLength: 256, pattern: '^(/([^~/]|~[01])*)+$', description: 'JSON pointer to the array of rows in the response, e.g. `/items`. Default: the response is the array.'}
                      next: {type: string, maxLength: 256, pattern: '^(/([^~/]|~[01])*)+$', description: 'JSON pointer to the URL of the next page in the response, e.g. `/@odata.nextLink`. Default: the `Link` header with rel="next".'}
                      cursor:
                        type: object
                        description: |-
                          Defines `{cursor}`, the position from which rows have not been read yet. It advances once all rows of a poll are confirmed. A timestamp
                          cursor is set back by ten minutes to catch rows committed late. The list must return the rows with that value or a higher one.
                        required: [start]
                        properties:
                          start: {type: string, minLength: 1, maxLength: 128, description: 'Value for the first poll, in the system''s format, e.g. `2026-01-01T00:00:00Z` or `"0"`. Changing it reads the list again from the new value.'}
                          field: {type: string, maxLength: 256, pattern: '^(/([^~/]|~[01])*)+$', description: 'JSON pointer to a value in each row that increases with every change, an ISO 8601 time or a number, e.g. `/updatedAt`. Default: the time of the last poll, in UTC.'}
                      identity:
                        type: array
                        minItems: 1
                        maxItems: 8
                        description: 'JSON pointers to the values that identify a row, e.g. `[/id, /updatedAt]`. Rows with the same values are the same document, even if other fields differ. Default: the whole content.'
                        x-kubernetes-list-type: atomic
                        items: {type: string, maxLength: 256, pattern: '^(/([^~/]|~[01])*)+$', description: One JSON pointer.}
                      mark:
                        type: object
                        description: |-
                          A request sent for each accepted row, so that the system stops listing it. It is sent once RabbitMQ has all rows of the list. A row that is
                          still listed is marked again, but not accepted again.
                        required: [path]
                        properties:
                          method: {type: string, enum: [POST, PUT, PATCH], description: 'HTTP method. Default: `PATCH`.'}
                          path: {type: string, maxLength: 1024, pattern: '^/[^\s#]*$', description: 'Path appended to `url`, starting with /. JSON pointers in braces insert values from the row, e.g. `/orders/{/id}`.'}
                          body: {type: string, minLength: 1, maxLength: 4096, description: 'Request body as JSON, e.g. `{"exported": true}`. Default: `{}`.'}
                      interval: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Time between two polls. Default: `1m`.'}
                  healthPath: {type: string, maxLength: 512, pattern: '^/[^\s?#]*$', description: 'Has no effect; left over from 0.1.0. A system is considered healthy until a delivery fails.'}
              directory:
                type: object
                description: |-
                  Directories in the runtime's file system. A file is picked up once it has been unchanged for one `pollInterval`, and moved to `archive` when
                  its documents are confirmed. Files are written under a temporary name and then renamed.
                x-kubernetes-validations:
                - rule: has(self.inbound) || has(self.outbound)
                  message: 'directory needs inbound, outbound, or both'
                - rule: has(self.inbound) || !(has(self.archive) || has(self.pattern) || has(self.pollInterval))
                  message: 'archive, pattern and pollInterval are only allowed with inbound'
                - rule: has(self.outbound) || !has(self.fileNameExpression)
                  message: 'fileNameExpression is only allowed with outbound'
                - rule: '!has(self.inbound) || ((!has(self.outbound) || self.inbound != self.outbound) && (!has(self.archive) || self.inbound != self.archive))'
                  message: 'inbound must differ from outbound and archive, or files would be read again'
                properties:
                  inbound: {type: string, minLength: 1, maxLength: 1024, description: 'Directory that is polled, an absolute path or one relative to the working directory of the runtime.'}
                  outbound: {type: string, minLength: 1, maxLength: 1024, description: Directory that files are written to.}
                  archive: {type: string, minLength: 1, maxLength: 1024, description: 'Directory that processed files are moved to. Default: `.archive` within inbound.'}
                  pattern: {type: string, minLength: 1, maxLength: 256, description: 'File names to pick up, with `*`, `?` and `{a,b}`. Files that begin with a dot are always ignored. Default: `*`.'}
                  pollInterval: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Time between polls, e.g. `5s`. Default: `2s`.'}
                  fileNameExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the canonical document that returns the file name. Default: the idempotency key with the extension of the format.'}
              sftp:
                type: object
                description: |-
                  Directories on an SFTP server. A file is picked up once it has been unchanged for one `pollInterval`, and archived or deleted when its
                  documents are confirmed. Files are written under a temporary name that begins with a dot, and then renamed.
                required: [host, secretRef, hostKeys]
                x-kubernetes-validations:
                - rule: has(self.inbound) || has(self.outbound)
                  message: 'sftp needs inbound, outbound, or both'
                - rule: has(self.inbound) || !(has(self.archive) || has(self.pattern) || has(self.pollInterval) || has(self.taken))
                  message: 'archive, pattern, pollInterval and taken are only allowed with inbound'
                - rule: has(self.outbound) || !has(self.fileNameExpression)
                  message: 'fileNameExpression is only allowed with outbound'
                - rule: '!has(self.inbound) || ((!has(self.outbound) || self.inbound != self.outbound) && (!has(self.archive) || self.inbound != self.archive))'
                  message: 'inbound must differ from outbound and archive, or files would be read again'
                - rule: '!has(self.archive) || !has(self.taken) || self.taken == ''Archive'''
                  message: 'archive is only allowed with taken: Archive'
                properties:
                  host: {type: string, minLength: 1, maxLength: 253, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:-]*[A-Za-z0-9])?$', description: 'Name or address of the server.'}
                  port: {type: integer, minimum: 1, maximum: 65535, description: 'Port. Default: 22.'}
                  secretRef:
                    type: object
                    description: 'Secret with the key `username`, and `ssh-privatekey` (with `passphrase` where it has one), `password`, or both.'
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret.}
                  hostKeys:
                    type: array
                    minItems: 1
                    maxItems: 8
                    description: 'Public host keys of the server, as `ssh-keyscan HOST` prints them after the host name. Nothing is sent to a server that has none of them. List several during a key rotation.'
                    items: {type: string, minLength: 20, maxLength: 2048, pattern: '^(ssh-ed25519|ecdsa-sha2-nistp(256|384|521)|ssh-rsa) [A-Za-z0-9+/]+={0,2}( .*)?$', description: 'Key type and key, e.g. `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI…`.'}
                  inbound: {type: string, minLength: 1, maxLength: 1024, description: 'Directory that is polled, an absolute path or one relative to the user''s login directory.'}
                  outbound: {type: string, minLength: 1, maxLength: 1024, description: Directory that files are written to.}
                  taken: {type: string, enum: [Archive, Delete], description: 'Whether a processed file is moved to `archive` or deleted. Default: Archive.'}
                  archive: {type: string, minLength: 1, maxLength: 1024, description: 'Directory that processed files are moved to. Default: `.archive` within inbound.'}
                  pattern: {type: string, minLength: 1, maxLength: 256, description: 'File names to pick up, with `*`, `?` and `{a,b}`. Files that begin with a dot are always ignored. Default: `*`.'}
                  pollInterval: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Time between polls, e.g. `1m`. Default: `30s`.'}
                  fileNameExpression: {type: string, minLength: 1, maxLength: 16384, description: 'JSONata over the canonical document that returns the file name. Default: the idempotency key with the extension of the format.'}
              amqp:
                type: object
                description: A queue to consume from or an exchange to publish to on an external RabbitMQ.
                required: [secretRef]
                x-kubernetes-validations:
                - rule: has(self.queue) || has(self.exchange) || has(self.routingKey)
                  message: 'amqp needs a queue to read, or an exchange or a routingKey to publish with'
                properties:
                  secretRef:
                    type: object
                    description: Secret with the key `uri` (`amqp://user:password@host:port/vhost` or `amqps://…`).
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret.}
                  queue: {type: string, minLength: 1, maxLength: 255, description: 'Queue to consume from. For a destination without exchange and routingKey, the queue to publish to. It must exist.'}
                  exchange: {type: string, minLength: 1, maxLength: 255, description: 'Exchange to publish to. It must exist. Default: the default exchange, whose routing keys are queue names.'}
                  routingKey: {type: string, maxLength: 255, description: 'Routing key of published messages, unless the destination sets one. Default: the queue name.'}
              as2:
                type: object
                description: |-
                  A partner that exchanges files by AS2 (RFC 4130): messages are signed, encrypted, sent over HTTP and acknowledged by a signed receipt (MDN).
                  The partner posts to `/as2` on our HTTP service.
                required: [from, to, secretRef]
                x-kubernetes-validations:
                - rule: has(self.certificates) || has(self.certificatesFrom)
                  message: 'as2 needs the certificates of the partner: set certificates or certificatesFrom'
                properties:
                  url: {type: string, minLength: 8, maxLength: 1024, pattern: '^https?://[^\s/?#@]+(/[^\s#]*)?$', description: 'URL at which the partner receives messages. Default: none, the partner only sends.'}
                  receipt:
                    type: object
                    description: 'Requests asynchronous receipts (MDNs), which the partner posts to us after responding. A document is delivered once its receipt arrives. Default: receipts are returned in the HTTP response.'
                    required: [url]
                    properties:
                      url: {type: string, minLength: 8, maxLength: 1024, pattern: '^https?://[^\s/?#@]+(/[^\s#]*)?$', description: 'URL at which the partner reaches `/as2` on our HTTP service.'}
                      expectWithin: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Time within which a receipt must arrive. After that it is overdue and the message is resent, as after any failed attempt. Default: 1h.'}
                  receiptHosts:
                    type: array
                    maxItems: 4
                    description: 'Hosts to which the partner may ask us to post receipts, in addition to the host of `url`, e.g. `mdn.acme.example`.'
                    items: {type: string, minLength: 1, maxLength: 253, pattern: '^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?$', description: 'Name or IPv4 address, without port.'}
                  from: {type: string, minLength: 1, maxLength: 128, pattern: '^[ -~]+$', description: 'Our AS2 name: AS2-From of outbound messages, AS2-To of inbound ones. Case-sensitive, without quotes.'}
                  to: {type: string, minLength: 1, maxLength: 128, pattern: '^[ -~]+$', description: 'AS2 name of the partner: AS2-To of outbound messages, AS2-From of inbound ones.'}
                  secretRef:
                    type: object
                    description: 'Secret with our private key and certificate in PEM, as `tls.key` and `tls.crt` (the layout of cert-manager). Each may hold several during a rotation: the first key signs, and all keys decrypt.'
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret.}
                  certificates:
                    type: array
                    minItems: 1
                    maxItems: 4
                    description: 'Certificates of the partner. List several during a rotation: signatures from any of them are accepted, and outbound messages are encrypted for the first valid one.'
                    items: {type: string, minLength: 64, maxLength: 16384, description: 'One certificate in PEM, which begins with `-----BEGIN CERTIFICATE-----`.'}
                  certificatesFrom:
                    type: object
                    description: 'Source of additional partner certificates. Changes there take effect without editing the Connector.'
                    required: [configMap]
                    properties:
                      configMap:
                        type: object
                        description: |-
                          ConfigMap with the partner's certificate files, in PEM or DER: `kubectl create configmap acme --from-file=2026.cer`. All keys are used, in
                          name order.
                        required: [name]
                        properties:
                          name: {type: string, minLength: 1, maxLength: 253, description: Name of the ConfigMap in this namespace.}
                  signature: {type: string, maxLength: 7, pattern: '^SHA-(1|256|384|512)$', description: 'Hash algorithm for signing outbound messages: `SHA-1`, `SHA-256`, `SHA-384` or `SHA-512`. Default: `SHA-256`.'}
                  encryption: {type: string, maxLength: 10, pattern: '^(AES(128|192|256)-CBC|3DES|None)$', description: 'Cipher for outbound messages: `AES128-CBC`, `AES192-CBC`, `AES256-CBC`, `3DES` or `None`. `None` also allows unencrypted inbound messages. Default: `AES128-CBC`.'}
                  compression: {type: string, enum: [None, ZLIB], description: 'Whether outbound messages are compressed (RFC 5402). Compressed inbound messages are always accepted. Default: None.'}
              mail:
                type: object
                description: 'An SMTP server for sending the notifications of SLAPolicies.'
                required: [host, from]
                properties:
                  host: {type: string, minLength: 1, maxLength: 253, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:-]*[A-Za-z0-9])?$', description: 'Name or address of the server.'}
                  port: {type: integer, minimum: 1, maximum: 65535, description: 'Port. Default: 587, or 465 with `tls: Implicit`.'}
                  tls: {type: string, enum: [StartTLS, Implicit, None], description: 'StartTLS: the connection must be upgraded to TLS before anything is sent. Implicit: TLS from the start. None: no encryption, and no credentials are sent. Default: StartTLS.'}
                  secretRef:
                    type: object
                    description: 'Secret with the keys `username` and `password`, and `ca.crt` if the server uses a private CA. Default: no login.'
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1, maxLength: 253, description: Name of the Secret.}
                  from: {type: string, minLength: 3, maxLength: 320, pattern: '^([^<>\r\n]* <[^\s@<>]+@[^\s@<>]+>|[^\s@<>]+@[^\s@<>]+)$', description: 'Sender, e.g. `Crossdock <crossdock@example.com>`.'}
              timeout: {type: string, pattern: '^[1-9][0-9]{0,6}(ms|s|m|h|d)$', maxLength: 9, description: 'Timeout of one attempt, e.g. `10s`; at most 10m. Default: `10s`.'}
              limits:
                type: object
                description: Limits on the load on the system, across all pods.
                properties:
                  ratePerSecond: {type: integer, minimum: 1, maximum: 100000, description: 'Deliveries per second. Default: no limit.'}
                  concurrency: {type: integer, minimum: 1, maximum: 1000, description: 'Maximum concurrent deliveries; each pod gets at least one. For a source queue, the number of unacknowledged messages per pod. Default: 8 (amqp: 400).'}
              links:
                type: array
                maxItems: 8
                description: 'Links to the system''s web UI. The console shows them on transactions and documents that carry the key.'
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  description: One link.
                  required: [name, keyName, url]
                  properties:
                    name: {type: string, minLength: 1, maxLength: 63, description: 'Label of the link, e.g. `ERP`.'}
                    keyName: {type: string, minLength: 1, maxLength: 63, description: 'Business key (see `spec.keys` of DocumentType) that identifies the page, e.g. `purchaseOrder`.'}
                    url: {type: string, maxLength: 512, pattern: '^https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?/[^{}\s]*[{]value[}][^{}\s]*$', description: 'An http or https URL with `{value}` after the host, which is replaced by the encoded value of the key, e.g. `https://erp.example.com/orders/{value}`.'}
              allowedNamespaces:
                type: object
                description: 'Has no effect; left over from 0.1.0. A Connector can be referenced only in its own namespace, where its Secrets are.'
                required: [from]
                x-kubernetes-validations:
                - rule: has(self.selector) == (self.from == 'Selector')
                  message: 'allowedNamespaces.selector is required with from: Selector, and not allowed otherwise'
                properties:
                  from:
                    type: string
                    enum: [Same, All, Selector]
                    description: 'Same: this namespace only. All: every namespace. Selector: namespaces whose labels match the selector.'
                  selector:
                    type: object
                    description: 'Labels that a namespace must have. An empty selector matches no namespace. Only with from: Selector.'
                    properties:
                      matchLabels:
                        type: object
                        maxProperties: 16
                        description: Labels that the namespace must have, all with these values.
                        additionalProperties: {type: string, maxLength: 63, description: Value of the label.}
          status:
            type: object
            description: What the operator observed. Written by the operator only.
            default: {conditions: [{type: Ready, status: Unknown, reason: Pending, message: The operator has not processed this resource yet., lastTransitionTime: '1970-01-01T00:00:00Z'}]}
            properties:
              observedGeneration: {type: integer, format: int64, description: Generation of the spec that this status reflects.}
              secrets: {type: array, maxItems: 64, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 512, description: 'Name and version.'}, description: 'Referenced Secrets that runtimes have read, with the version in use, e.g. `erp (version 4711)`. After a rotation, the new version appears when the Secret is next used.'}
              connector: {type: string, maxLength: 32, description: 'Type of the connector: http, directory, sftp, amqp, as2 or mail.'}
              target: {type: string, maxLength: 1024, description: 'Target of the connector: URL, directories, host and directories, or queue and exchange. Never contains credentials.'}
              notAfter: {type: string, format: date-time, description: 'When the last of the partner''s certificates expires. Only with as2.'}
              impact: {type: string, maxLength: 512, description: 'Documents waiting for this Connector, e.g. `12 purchase orders of 3 partners wait, oldest 40 min`. Absent if there are none. Rounded, and updated at most once a minute.'}
              conditions:
                type: array
                maxItems: 16
                description: 'Conditions: Accepted, ResolvedRefs and their summary Ready.'
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  type: object
                  description: One condition.
                  required: [type, status, reason, message, lastTransitionTime]
                  properties:
                    type: {type: string, maxLength: 64, pattern: '^[A-Z][A-Za-z]*$', description: Type of the condition.}
                    status: {type: string, enum: ['True', 'False', Unknown], description: Status of the condition.}
                    reason: {type: string, minLength: 1, maxLength: 64, pattern: '^[A-Z][A-Za-z0-9]*$', description: 'Stable, machine-readable reason for the status.'}
                    message: {type: string, maxLength: 4096, description: 'Human-readable details: what is wrong, where, and how to fix it.'}
                    observedGeneration: {type: integer, format: int64, description: Generation of the spec that the condition reflects.}
                    lastTransitionTime: {type: string, format: date-time, description: 'When status, reason or message changed last.'}
