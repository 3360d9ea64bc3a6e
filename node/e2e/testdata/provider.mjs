// An OpenID provider for tests: node provider.mjs PORT PEOPLE.json BACK. Who is not in the file is not known any more.
import Provider from 'oidc-provider';
import { readFileSync } from 'node:fs';

const [port, people, back] = process.argv.slice(2);
const provider = new Provider(`http://127.0.0.1:${port}`, {
  clients: [{ client_id: 'recto', client_secret: 'a secret of the tests', redirect_uris: [back], grant_types: ['authorization_code', 'refresh_token'] }],
  claims: { openid: ['sub'], profile: ['preferred_username', 'groups'], email: ['email'] },
  conformIdTokenClaims: false,
  issueRefreshToken: async () => true,
  findAccount: async (ctx, id) => {
    const known = JSON.parse(readFileSync(people, 'utf8'))[id];
    return known && { accountId: id, claims: async () => ({ sub: id, preferred_username: id, groups: known }) };
  },
  features: { devInteractions: { enabled: true } },
});
provider.listen(Number(port), '127.0.0.1');
