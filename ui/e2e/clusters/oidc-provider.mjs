// A real OpenID provider for tests: node oidc-provider.mjs PORT REDIRECT_URI...
// Port 0 takes a free one. Prints `listening on ISSUER` when it is ready.
//
// The client is `praetor` with the secret `praetor-secret`, and must use PKCE. The login page accepts every user name.
// The scope `profile` gives the claims `name` and `groups`; they are in the user information, not in the ID token.
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const [port, ...redirectUris] = process.argv.slice(2);
const server = createServer().listen(Number(port), '127.0.0.1');
await once(server, 'listening');
const issuer = `http://127.0.0.1:${server.address().port}`;

const provider = new Provider(issuer, {
  clients: [{ client_id: 'praetor', client_secret: 'praetor-secret', redirect_uris: redirectUris }],
  claims: { openid: ['sub'], profile: ['name', 'groups'] },
  cookies: { keys: ['for tests only'] },
  features: { devInteractions: { enabled: false } },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, name: sub, groups: ['engineering'] }) }),
  jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  pkce: { required: () => true },
  ttl: { AccessToken: 600, AuthorizationCode: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
});

// The provider's own login page loads fonts from the internet.
async function signIn(request, response) {
  const accountId = new URL(request.url, issuer).searchParams.get('user');
  if (!accountId) {
    response.setHeader('Content-Type', 'text/html');
    response.end('<form><label>User <input name="user"></label><button>Sign in</button></form>');
    return;
  }
  const { params } = await provider.interactionDetails(request, response);
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  const result = { login: { accountId }, consent: { grantId: await grant.save() } };
  await provider.interactionFinished(request, response, result);
}

const serve = provider.callback();
server.on('request', (request, response) => {
  (request.url.startsWith('/interaction/') ? signIn : serve)(request, response);
});
console.log(`listening on ${issuer}`);
