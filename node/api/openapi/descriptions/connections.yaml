title: Connections

tags:
  connections: The health of all connections to other systems.
  webhooks: Signed HTTP notifications of changes to documents.
  buckets: S3 and Azure buckets from which documents are imported.
  postgres: Replication of documents to a Postgres database.
  mailbox: Mailboxes from which documents are imported (IMAP, Microsoft 365).
  stations: Scanners and copiers that upload by SMTP, SFTP, FTP or HTTP.
  scanner: Network scanners (eSCL) for scanning from the browser.
  scanner-search: Discovery of network scanners.
  scan: Pages scanned from the browser.
  ldap: Single sign-on through LDAP or Active Directory.
  oidc: Single sign-on through OpenID Connect.
  alerts: Alerts by email or chat.
  filing: Filing of finished documents in folders and buckets.
  syslog: Forwarding of document events and the audit log to syslog servers.
  traces: Export of traces through OpenTelemetry.
  folders: Watched folders.
  backups: Scheduled backups to a folder or bucket.

operations:
  GET /api/v1/connections: The list is empty for a caller with a limited access scope.
  POST /api/v1/webhooks: The signing secret is returned only in this response.
  POST /api/v1/webhooks/{webhook}/pause: Events are queued until you resume.
  POST /api/v1/webhooks/{webhook}/resume: Queued events are delivered first.
  POST /api/v1/webhooks/{webhook}/documents/{id}: Sends the document's latest revision.
  POST /api/v1/webhooks/{webhook}/replay: Resends the events since a given time. Without a time, re-enables a disabled webhook and continues where delivery stopped.
  POST /api/v1/webhooks/{webhook}/secret: Returns the new secret. The old secret remains valid for one day.
  PUT /api/v1/buckets/{name}: Tests the connection before saving.
  DELETE /api/v1/buckets/{name}: No objects are deleted.
  POST /api/v1/buckets/{name}/pause: Results are still written to the bucket.
  PUT /api/v1/buckets/{name}/events: Configures the bucket's server to report new objects, if the access key permits that.
  POST /api/v1/buckets/{name}/events: Makes Recto list the bucket now. The request body is ignored.
  PUT /api/v1/postgres: Tests the connection before saving.
  DELETE /api/v1/postgres: The data in the database is kept.
  POST /api/v1/postgres/test: Tests the database in the body or, without a body, the configured one. Nothing is changed.
  GET /api/v1/postgres/sql: Returns a script for psql that creates the roles and tables.
  POST /api/v1/postgres/reconcile: Compares the replica with the documents in the background, and repairs differences unless check is set.
  POST /api/v1/stations/{key}/password: The old password stops working.
  POST /api/v1/syslog/{name}/pause: Events are queued until you resume.

parameters:
  /api/v1/buckets/{name}: Name of the bucket connection.
  /api/v1/webhooks/{webhook}: Name of the webhook.
  /api/v1/stations/{key}: ID of the station's API key.
  /scan/sheets/{sheet}: ID of a page that the caller has scanned.

schemas:
  doc.Connection:
    description: The health of a connection to another system.
    properties:
      kind: Kind of connection, such as webhook, postgres, bucket, model or folder.
      name: Name of the connection.
      member: The node, for a connection that belongs to one node.
      at: Address or path, without secrets.
      state: One of ok, trouble (failing; Recto keeps retrying), paused, off (disabled after failures) and starting.
      since: Start of this state, if known.
      cause: Reason for the state. In the state ok, what was rejected nevertheless.
      waits: Queued work. Absent if there is none.
      text: The status as a sentence.
  doc.Cause:
    description: Why a connection fails and how to fix it.
    properties:
      code: Machine-readable cause, such as connection_refused.
      args: Values of the placeholders in the message.
      why: The cause, in English.
      do: The remedy, in English. Empty if no action is needed.
  doc.Backlog:
    description: The work queued for a connection.
    properties:
      count: Number of queued items; -1 if unknown.
      of: "What is counted: messages, changes, files or documents."
      oldest: Time at which the oldest item was queued.
  backups.Decision:
    description: The answer to the health warning about documents without a backup.
    properties:
      declined: If true, health does not warn about documents without a backup. Failing schedules are still reported.
  connect.ScheduledRun:
    description: One run of a backup schedule.
    properties:
      at: When the run started.
      file: Name of the backup file.
      bytes: Size of the backup file.
      error: Why the run failed.
  connect.Setup:
    description: A configured connection.
    properties:
      name: Name of the connection.
      setting: The settings as in the PUT request, without secrets.
      paused: True if the connection is paused.
      last_success: For a backup schedule, the newest backup at its destination.
      last_failure: For a backup schedule, the latest failed attempt, if there was one recently.
  connect.Trial:
    description: The result of a connection test.
    properties:
      trouble: Error message. Absent on success.
      cause: Code of the error, such as certificate_unknown, if it has one.
  doc.WebhookSetting:
    description: The settings of a webhook.
    properties:
      name: Name of the webhook.
      url: URL that receives the events. Responses have REDACTED in place of the values of its query and of tokens in its path.
      states: "Document states that trigger an event. Default: review, done, failed, held and erased."
      types: "Document types that trigger an event. Default: all."
      private: Private IP addresses or CIDR ranges that the host name may resolve to. By default only public addresses are allowed.
      only_sure: If true, unverified values are omitted from events. Their names are still listed.
      ca: PEM certificate of the authority that signed the server's certificate.
      paused: If true, delivery is paused and events are queued.
      withdrawals: If true, the event document.withdrawn is sent when a delivered document stops matching states or types. It is true by default.
  doc.Webhook:
    description: A webhook's settings and delivery status.
    properties:
      secret: Signing secret, beginning with whsec_. Returned only when it has just been generated.
      "off": Why the webhook is disabled.
      behind: Number of document revisions not yet processed; -1 if unknown.
      waiting: Number of failed events that await a retry.
      given_up: Number of events whose delivery was abandoned.
      trouble: Error of the last attempt, if it failed.
      taken_at: Time of the last successful delivery.
      oldest: Time of the oldest undelivered event.
      latest: Recent deliveries, newest first.
  doc.WebhookDelivery:
    description: One attempt to deliver an event.
    properties:
      document: Document ID.
      revision: Revision of the document.
      state: State of the document in that revision.
      withdrawn: True if the event was document.withdrawn.
      at: Time of the attempt.
      status: HTTP status of the receiver's response; 0 if there was none.
      took_ms: Duration in milliseconds.
      trouble: Error message. Absent on success.
  doc.WebhookReplay:
    description: Which events to resend.
    properties:
      since: Resend the events from this time on. If omitted, delivery continues where it stopped.
  doc.WebhookTestResult:
    description: The result of sending a test event.
    properties:
      status: HTTP status of the receiver's response; 0 if there was none.
      took_ms: Duration in milliseconds.
      trouble: Error message. Absent on success.
      cause: Code of the error, such as certificate_unknown, if it has one.
  doc.BucketSetting:
    description: Which objects are imported from a bucket, and what happens to them afterwards.
    properties:
      url: Server, bucket and optional prefix, such as https://minio.example:9000/inbox/scans/.
      kind: "Kind of storage: s3 or azure. Default: inferred from the URL."
      region: "S3 region. Default: requested from the server."
      key: Access key ID. For Azure, the account name unless the URL contains it.
      secret: Secret of the access key. It is never returned; omit it to keep the stored value if server and key are unchanged.
      ca: PEM certificate of the authority that signed the server's certificate.
      kms_key: "KMS key with which an S3 server encrypts results and moved objects (SSE-KMS). Default: the bucket's encryption."
      only: "Comma-separated patterns of the object names to import, such as *.pdf, *.tif. Default: all."
      type: "Document type of the imported files. Default: detected."
      batch: If true, documents are processed at the lowest priority.
      results: Prefix under which results are written, or beside (next to the object, as NAME.recto.json), or none.
      after: "What happens to a processed object: keep, move or delete. Default: keep."
      move_to: Prefix to which processed objects are moved.
      result_pdf: If true, a searchable PDF of each document is written with the result, as NAME.recto.pdf.
      no_tags: If true, objects are not tagged.
      paused: If true, nothing is imported. Results are still written.
      anyway: If true, the settings are saved even if the connection test fails.
  doc.Bucket:
    description: The settings and import status of a bucket.
    properties:
      name: Name of the bucket connection.
      setting: The settings, without the secret.
      away: Why the bucket is unusable, and what to do.
      notes: Features that are inactive, and why.
      objects: Number of importable objects in the last listing.
      waiting: Number of objects not yet imported.
      stuck: Number of waiting objects that recently could not be downloaded.
      refused: Number of objects that were permanently rejected.
      unread: The first few objects that were not imported.
      listed_at: Time of the last listing.
  doc.FailedImport:
    description: A bucket object that could not be imported.
    properties:
      key: Name of the object.
      why: Error message.
      at: Time of the failure.
  doc.BucketTestResult:
    description: The result of a bucket's connection test.
    properties:
      name: Name of the bucket connection.
      setting: The tested settings, without the secret.
      abilities: Result for each capability.
  doc.BucketCapability:
    description: The result of testing one capability of a bucket's server.
    properties:
      name: Name of the capability.
      ok: True if the capability works.
      text: Explanation for people.
      need: True if the current settings require the capability.
  doc.BucketEvents:
    description: The result of setting up a bucket's event notifications.
    properties:
      set: True if notifications were configured.
      text: What was done, or the commands that remain to be run.
  doc.PostgresSetting:
    description: The database to which documents are replicated.
    properties:
      dsn: Connection string, such as postgres://user:password@host:5432/database.
      anyway: If true, the settings are saved even if the connection test fails.
  doc.Postgres:
    description: The status of the Postgres replica.
    properties:
      "on": True if replication is configured.
      place: User, host and name of the database.
      state: Either ok (current or catching up) or away (cannot be written now; catches up later).
      detail: The error and its remedy.
      behind: Number of revisions not yet replicated; -1 if unknown.
      oldest: Time of the oldest revision not yet replicated.
      copied_at: Time of the last write.
      refused: Number of documents that the database rejects.
      reconciled: This node's last reconciliation, without the list of differences.
  doc.ReconcileSetting:
    description: Options for reconciling the Postgres replica.
    properties:
      check: If true, differences are reported but not repaired.
      prune: If true, documents that exist only in the replica are removed.
  doc.ReconcileResult:
    description: The progress or result of reconciling the Postgres replica.
    properties:
      at: Start time.
      took_ms: Duration in milliseconds.
      running: True while the reconciliation is in progress.
      documents: Number of documents compared.
      different: Number of documents that differed.
      repaired: Number of documents repaired.
      error: Why the reconciliation ended early.
      list: The differences. A long list is truncated.
  doc.Difference:
    description: A document whose Postgres replica differed from its record.
    properties:
      document: Document ID.
      why: One of missing (not in the database), older, newer (the database had an earlier or later revision), changed (edited in the database) and unknown (only in the database).
      tables: Tables in which rows differed.
      repaired: True if the difference was repaired.
      error: Why the difference could not be repaired.
  mailbox.Mailbox:
    description: The settings of a mailbox from which documents are imported.
    properties:
      address: "Server: imaps://HOST:PORT, imap://HOST:PORT for STARTTLS, or https://graph.microsoft.com."
      user: User name.
      password: Password. It is never returned; omit it to keep the stored value.
      folder: "Folder to import from. Default: INBOX."
      from: "Import only messages from these addresses or domains. Default: all."
      subject: Import only messages whose subject contains this text.
      move: Folder to which imported messages are moved. By default they stay and are marked as read.
      type: "Document type of the imported files. Default: detected."
      token_url: OAuth 2 token endpoint.
      client: OAuth 2 client ID.
      client_secret: OAuth 2 client secret. It is never returned; omit it to keep the stored value.
      refresh_token: OAuth 2 refresh token. Without one, the client itself must have access to the mailbox. It is never returned; omit it to keep the stored value.
      private: Private IP addresses or CIDR ranges that the host name may resolve to. By default only public addresses are allowed.
      trust: PEM certificate of the authority that signed the server's certificate.
  station.StationsView:
    description: The scan stations, their upload protocols and recent uploads.
    properties:
      ways: The enabled protocols.
      stations: The scan stations.
      latest: Recent uploads to the responding node, newest first.
  station.ProtocolPort:
    description: An enabled upload protocol.
    properties:
      name: One of smtp, sftp and ftp.
      port: TCP port; 0 if the server is not listening.
  station.UploadAttempt:
    description: A device's attempt to upload a file.
    properties:
      at: Time of the attempt.
      way: "Protocol: smtp, sftp or ftp."
      station: Name of the scan station.
      key: ID of the station's API key.
      name: File name.
      document: Document ID, if the file was accepted.
      refused: Error message sent to the device, if the file was refused.
  station.NewPassword:
    description: New credentials of a scan station, shown only once.
    properties:
      login: User name to enter on the device.
      password: Password to enter on the device.
  auth.StationView:
    description: A scanner or copier that uploads documents.
    properties:
      key: ID of the station's API key.
      name: Name of the scan station.
      login: User name of the device. Empty if it has only its API key.
      from: IP addresses from which the station may send mail without a password.
      used_at: Time of the last use, accurate to a few minutes.
  scanner.Scanner:
    description: The settings of a network scanner.
    properties:
      address: IP address of the scanner, or the URL of its eSCL service.
      sensor: Set to ignore to start a scan even if the scanner reports an empty feeder.
      trust: PEM certificate of the scanner or its certificate authority, for HTTPS.
  scanner.Found:
    description: A scanner discovered on the local network by mDNS.
    properties:
      name: Suggested connection name.
      model: Model, as reported by the scanner.
      address: Address to use in the scanner's settings.
  auth.Groups:
    description: How the groups of external users map to roles and access scopes.
    properties:
      admins: Groups whose members are administrators, separated by semicolons. * matches everyone.
      operators: Groups whose members are operators, separated by semicolons.
      reviewers: Groups whose members are reviewers, separated by semicolons.
      auditors: Groups whose members are auditors, separated by semicolons.
      readers: Groups whose members are readers, separated by semicolons.
      sees: Access scopes of groups, each with its document types and sources, such as Personnel = contract, identity.
  directory.Directory:
    description: The settings of an LDAP directory for single sign-on.
    properties:
      address: "Server: ldaps://HOST:PORT, or ldap://HOST:PORT for STARTTLS."
      user: Distinguished name of the service account that looks up users.
      password: Password of the service account. It is never returned; omit it to keep the stored value.
      base: Base DN of the users, such as dc=example,dc=com.
      group_base: "Base DN of the groups. Default: the whole directory."
      private: Private IP addresses or CIDR ranges that the host name may resolve to. By default only public addresses are allowed.
      trust: PEM certificate of the authority that signed the server's certificate.
  oidc.Provider:
    description: The settings of an OpenID Connect provider for single sign-on.
    properties:
      address: Issuer URL, as in the discovery document.
      client: Client ID.
      client_secret: Client secret. It is never returned; omit it to keep the stored value.
      domains: Comma-separated domains whose accounts may sign in. Required if a role is granted to * at a public provider such as Google.
      claim: "Name of the claim that lists the user's groups. Default: groups."
      scopes: Space-separated OAuth scopes to request instead of the defaults, such as email profile.
      private: Private IP addresses or CIDR ranges that the host name may resolve to. By default only public addresses are allowed.
      trust: PEM certificate of the authority that signed the server's certificate.
  alerts.Recipients:
    description: "The settings of an alert channel: a mail server with recipients, or a chat webhook."
    properties:
      address: "Server: smtp://HOST:PORT, smtps://HOST:PORT, or the HTTPS URL of a chat webhook."
      to: Email addresses of the recipients.
      from: Email address of the sender.
      user: User name at the mail server.
      password: Password at the mail server. It is never returned; omit it to keep the stored value.
      token_url: OAuth 2 token endpoint. If it is set, Recto signs in with XOAUTH2 instead of the password.
      client: OAuth 2 client ID.
      client_secret: OAuth 2 client secret. It is never returned; omit it to keep the stored value.
      refresh_token: OAuth 2 refresh token. Without one, the client itself must have permission to send. It is never returned; omit it to keep the stored value.
      helo: "Host name for the EHLO command. Default: the node's fully qualified name, or else the sender's domain."
      encryption: "For smtp://, required or none. Default: the stored value for an unchanged address, and otherwise required, except on loopback."
      format: "Format of chat messages: text, or teams for an Adaptive Card. Default: detected from the address."
      daily: Time of the daily summary in the node's local time, such as 08:00.
      answer: Names of the mailbox connections whose senders get a reply about unreadable files; smtp for mail received directly.
      language: "Language of the messages: en, de or fr."
      private: Private IP addresses or CIDR ranges that the host name may resolve to. By default only public addresses are allowed.
      trust: PEM certificate of the authority that signed the server's certificate.
  filing.Filing:
    description: The settings of a filing.
    properties:
      address: An absolute path, or https://SERVER/BUCKET/PREFIX.
      pattern: "Pattern of the file names, with fields in braces. Default: {type}/{received} {file}."
      types: The document types to file. By default all.
      existing: Also files the documents that are already finished.
      leave_files: Confirms a new address although the files stay at the former one. It is not stored.
      access_key: Access key ID for the bucket.
      secret: Secret access key for the bucket. It is never returned; omit it to keep the stored value.
      private: Private IP addresses or CIDR ranges that the host name may resolve to. By default only public addresses are allowed.
      trust: PEM certificate of the authority that signed the server's certificate.
  filing.HeldDocuments:
    description: The documents whose files are newer than what Recto holds, as after a restore.
    properties:
      documents: Up to 1,000 documents that await a decision.
      more: Whether further documents are listed once these are decided.
  filing.HeldDocument:
    description: A document whose files await a decision.
    properties:
      id: ID of the document.
      missing: Whether Recto lacks the document.
      file: Path under which the document is filed. Missing if the files were withdrawn, or if the destination cannot be read.
      change: "What happened after the backup: received, corrected, withdrawn or erased. Missing if the destination cannot be read."
      fields: The fields whose values differ between Recto and the files.
  filing.HeldDecision:
    description: A decision about files that are newer than what Recto holds. The leader carries it out within seconds.
    properties:
      keep: "What applies: recto, which changes the files to match and removes those of a missing document, or files, which leaves them."
      documents: IDs of held documents.
      all: Decides for all held documents, in place of documents.
  syslog.Syslog:
    description: The settings of a syslog server.
    properties:
      address: "Server: tls://HOST:PORT or, on a private network, tcp://HOST:PORT or udp://HOST:PORT."
      private: Private IP addresses or CIDR ranges that the host name may resolve to. By default only public addresses are allowed.
      trust: PEM certificate of the authority that signed the server's certificate.
  traces.Traces:
    description: The settings of an OpenTelemetry collector.
    properties:
      address: URL of the OTLP endpoint.
      header: "HTTP header to send, as NAME: VALUE. It is never returned; omit it to keep the stored value."
      private: Private IP addresses or CIDR ranges that the host name may resolve to. By default only public addresses are allowed.
      trust: PEM certificate of the authority that signed the server's certificate.
  folders.Folder:
    description: The settings of a watched folder.
    properties:
      address: Absolute path. In a cluster, the same share must be mounted there on every node.
      type: Document type of the files. By default it is detected.
      after: "What happens to an imported file: move (to the subfolder done) or delete. Default: move."
      former_paths: Paths that the folder had before. Scopes and rules that name one of them follow the folder. Ignored in requests.
  backups.Schedule:
    description: The settings of a daily backup.
    properties:
      address: "Destination: an absolute path, or https://SERVER/BUCKET/PREFIX."
      time: "Time of day in the node's local time. Default: 02:00."
      keep: "Number of backups to keep, as a string. Default: 14."
      full: "Interval between full backups, in backups and as a string; the others are incremental. Default: 7."
      to: Public age key (age1…) with which backups are encrypted.
      unencrypted: Must be true if a new schedule has neither `to` nor `kms_key`.
      access_key: Access key ID of the bucket.
      kms_key: KMS key with which the bucket encrypts the backups (SSE-KMS).
      secret: Secret of the access key. It is never returned; omit it to keep the stored value.
      private: Private IP addresses or CIDR ranges that the host name may resolve to. By default only public addresses are allowed.
      trust: PEM certificate of the authority that signed the server's certificate.
