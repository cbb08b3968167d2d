// Simulates the API server of Kubernetes, over HTTPS, and STS and IAM, which verify signatures:
//   node providers.mjs KUBERNETES_PORT AWS_PORT CERTIFICATE KEY
import { createHash, createHmac } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';

const subjectOf = (jwt) => JSON.parse(Buffer.from(jwt.split('.')[1], 'base64url')).sub;

// A token is that of the user in its claim `sub`. The account `revoked` has no valid ones.
function kubernetes(request, body) {
  if (subjectOf(request.headers.authorization) !== 'reviewer') return [401, ''];
  switch (`${request.method} ${request.url}`) {
    case 'POST /apis/authentication.k8s.io/v1/tokenreviews': {
      const username = subjectOf(JSON.parse(body).spec.token);
      const status = { authenticated: !username.endsWith(':revoked'), user: { username, uid: 'u1' } };
      return [201, JSON.stringify({ status })];
    }
    case 'GET /api/v1/namespaces/shop/serviceaccounts/web':
    case 'GET /api/v1/namespaces/other/serviceaccounts/web':
      return [200, JSON.stringify({ metadata: { name: 'web' } })];
    case 'GET /api/v1/namespaces/shop/serviceaccounts/annotated':
      return [200, JSON.stringify({ metadata: { annotations: { 'consul.hashicorp.com/service-name': 'cart' } } })];
    default:
      return [404, ''];
  }
}

// https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html
function signerOf({ method, url, headers }, body, service) {
  const [, id, scope, names, signature] = /Credential=(\w+)\/(\S+), SignedHeaders=(\S+), Signature=(\w+)/.exec(headers.authorization);
  const hash = (data) => createHash('sha256').update(data).digest('hex');
  const lines = names.split(';').map((name) => `${name}:${headers[name]?.replace(/ +/g, ' ')}\n`);
  const canonical = [method, url, '', lines.join(''), names, hash(body)].join('\n');
  const signed = ['AWS4-HMAC-SHA256', headers['x-amz-date'], scope, hash(canonical)].join('\n');
  const mac = [...scope.split('/'), signed].reduce((key, part) => createHmac('sha256', key).update(part).digest(), 'AWS4secret');
  return mac.toString('hex') === signature && scope.split('/')[2] === service ? id : undefined;
}

const xml = (value) =>
  typeof value === 'string' ? value : Object.entries(value).map(([name, inner]) => `<${name}>${xml(inner)}</${name}>`).join('\n');

// The access keys `Role` and `User` belong to a role and a user called Web. Their secret is `secret`.
function aws(request, body) {
  const form = new URLSearchParams(body);
  const action = form.get('Action');
  const kind = signerOf(request, body, action === 'GetCallerIdentity' ? 'sts' : 'iam');
  if (!kind) return [403, xml({ ErrorResponse: { Error: { Code: 'SignatureDoesNotMatch' } } })];
  const answer = (result) => [200, xml({ [`${action}Response`]: { [`${action}Result`]: result } })];
  const Arn = `arn:aws:iam::1:${kind.toLowerCase()}/apps/Web`;
  if (action === 'GetCallerIdentity') {
    const role = { Arn: 'arn:aws:sts::1:assumed-role/Web/i-1', UserId: 'ID1:i-1' };
    return answer({ Account: '1', ...(kind === 'Role' ? role : { Arn, UserId: 'ID1' }) });
  }
  const entity = { Arn, Path: '/apps/', [`${kind}Id`]: 'ID1', Tags: { member: { Key: 'team', Value: 'shop' } } };
  return form.get(`${kind}Name`) === 'Web' ? answer({ [kind]: entity }) : [404, ''];
}

const serve = (answer) => async (request, response) => {
  const [status, body] = answer(request, await text(request));
  response.writeHead(status).end(body);
};

const [kubernetesPort, awsPort, certificate, key] = process.argv.slice(2);
const tls = { cert: readFileSync(certificate), key: readFileSync(key) };
await once(https.createServer(tls, serve(kubernetes)).listen(kubernetesPort, '127.0.0.1'), 'listening');
await once(http.createServer(serve(aws)).listen(awsPort, '127.0.0.1'), 'listening');
console.log('listening');
