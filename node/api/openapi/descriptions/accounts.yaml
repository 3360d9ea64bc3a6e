title: Users and API keys

tags:
  setup: Create the first administrator.
  login: Sign in with a password or passkey.
  logout: Sign out.
  me: The caller's own account.
  users: User accounts.
  second-factor: The policy on two-factor authentication.
  security-policy: Limits for sessions, API keys and passwords.
  api-keys: API keys for programs and devices.

operations:
  POST /api/v1/setup: Needs the one-time token that the node prints at its first start. Sets a session cookie.
  POST /api/v1/login: Sets a session cookie. Repeated failures are throttled with 429.
  POST /api/v1/login/passkey: Sets a session cookie.
  PUT /api/v1/me/password: Ends all of the user's sessions and opens a new one.
  POST /api/v1/users: A user who is created without a password chooses one through a one-time link.
  PUT /api/v1/users/{user}: A change of role or password ends the user's sessions.
  PUT /api/v1/second-factor: Affected users must set up a second factor at their next sign-in.
  POST /api/v1/users/{user}/suspend: Blocks the user's sign-in, sessions and API keys. Returns 409 for the last admin.
  POST /api/v1/users/{user}/reinstate: The user's API keys work again, but earlier sessions do not.
  PUT /api/v1/security-policy: Shorter times also apply to existing sessions and API keys.
  POST /api/v1/api-keys: The secret is returned only in this response.

parameters:
  /api/v1/me/passkeys/{key}: ID of the passkey.

schemas:
  users.SetupRequest:
    description: The first administrator.
    properties:
      token: One-time token that the node printed.
      name: User name.
      password: Password.
  users.LoginRequest:
    description: Credentials for signing in.
    properties:
      name: User name.
      password: Password.
      code: One-time code from the authenticator app, if the user has one.
  users.PasswordRequest:
    description: A change of the caller's password.
    properties:
      old: Current password.
      new: New password.
  users.UserRequest:
    description: A new user.
    properties:
      name: User name.
      display_name: Full name, shown in the web interface.
      password: Initial password. If omitted, the user chooses one through a one-time link.
      role: Role, which determines the permissions.
      sees: "Access scope. Default: all documents."
  users.UserChange:
    description: Changes to a user. Omitted properties are unchanged.
    properties:
      display_name: Full name, shown in the web interface. An empty string removes it.
      password: New password.
      role: New role.
  users.UserLink:
    description: A one-time link with which a user chooses a password.
    properties:
      url: The link.
      expires: Time at which the link expires.
  users.KeyRequest:
    description: A new API key.
    properties:
      name: Display name.
      role: Role, which determines the permissions. It has no default.
      service: True for a key without an owner. It cannot have the role admin, and a key that has an owner cannot create it.
      expires_at: "Time at which the key expires. Default: never. The security policy may set an earlier time, which the response shows."
      from: "For a scan station: IP addresses from which it may send mail without a password."
      sees: "Access scope. Default: all documents."
  auth.KeyPolicy:
    description: What API keys may do within their roles, in the whole cluster.
    properties:
      station_extract: "Whether the role station may call POST /extract, which returns values and may send paid LLM requests. Default: true."
  auth.SecurityPolicy:
    description: The limits for sessions, API keys and passwords, in the whole cluster.
    properties:
      idle_minutes: Minutes after which an unused session ends, from 5 to 1440. Initially 15.
      session_hours: Hours after which any session ends, from 1 to 720. Initially 12.
      max_sessions: Parallel sessions per user, up to 100. A further sign-in ends the oldest. Initially 0, for no limit.
      max_key_days: Days from its creation after which an API key expires, up to 3650. Initially 0, for no limit.
      min_password_length: Minimum number of characters in a new password, from 10 to 64. Initially 10.
  users.SecurityPolicyChange:
    description: Changes to the security policy. Omitted properties are unchanged.
    properties:
      idle_minutes: Minutes after which an unused session ends, from 5 to 1440. Initially 15.
      session_hours: Hours after which any session ends, from 1 to 720. Initially 12.
      max_sessions: Parallel sessions per user, up to 100. A further sign-in ends the oldest. Initially 0, for no limit.
      max_key_days: Days from its creation after which an API key expires, up to 3650. Initially 0, for no limit.
      min_password_length: Minimum number of characters in a new password, from 10 to 64. Initially 10.
  users.NewKey:
    description: A new API key with its secret, which is shown only once.
    properties:
      key: The key's settings.
      secret: Bearer token, in the form rk_ID_SECRET.
      login: "For a scan station: user name to enter on the device."
      password: "For a scan station: short password to enter on the device."
  users.Identity:
    description: The caller and their permissions.
    properties:
      kind: "How the caller is authenticated: user or key."
      name: Name of the user or API key.
      role: The caller's role.
      permissions: Permissions of the role, such as documents.read.
      expires: Time at which the session expires. Absent without a session.
  users.PasskeyAnswer:
    description: An authenticator's response to a WebAuthn challenge.
    properties:
      ticket: Ticket that came with the challenge.
      answer: The PublicKeyCredential, as a JSON string.
      name: Display name of a new passkey.
  users.SecondFactor:
    description: The policy on two-factor authentication.
    properties:
      required: "Who must have a second factor: admins, all, or an empty string for nobody."
  passkey.Offer:
    description: A WebAuthn challenge.
    properties:
      ticket: Ticket to send back with the response.
      options: The PublicKeyCredentialCreationOptions or PublicKeyCredentialRequestOptions, as a JSON string.
  passkey.Shown:
    description: A registered passkey.
    properties:
      id: Passkey ID.
      name: Display name.
      added_at: Time of registration.
  auth.User:
    description: A user who can sign in.
    properties:
      name: User name.
      role: Role, which determines the permissions.
      created_at: Time of creation.
      changed_at: Time of the last change of role or password.
      display_name: Full name, shown in the web interface. The audit log uses the user name.
      invited: True if the user has not chosen a password yet.
      suspended: True if an admin has suspended the user.
      seen_at: Time of the last activity, accurate to a few minutes. Absent if there was none.
      from: Single sign-on connection through which the user signs in, such as ldap:office. Empty for a local account.
      sees: Access scope. Absent if the user sees all documents.
  auth.Key:
    description: An API key, without its secret.
    properties:
      id: Key ID.
      name: Display name.
      role: Role, which determines the permissions.
      created_at: Time of creation.
      created_by: Who created the key.
      owner: User whose present rights limit the key. Absent for a device, a service key, and a key that goes back to a node's command line.
      service: True for the key of a device or service, which has no owner.
      limited_to: Role in which the key acts, if its owner lacks permissions of the key's own role.
      suspended: True if the key is refused, because its owner is suspended, is not confirmed by the identity provider, or has none of its rights.
      expires_at: Time at which the key expires. Absent if it never does.
      used_at: Time of the last use, accurate to a few minutes. Absent if it was never used.
      sees: Access scope. Absent if the key sees all documents.
  accessscope.Scope:
    description: "An access scope: the documents of the listed types, plus those of any type from the listed sources. If both lists are empty, it includes all documents."
    properties:
      types: Names of document types.
      sources: Senders as in a document's record, such as key:4k2m, user:anna, bucket:scans or folder:/srv/in.
