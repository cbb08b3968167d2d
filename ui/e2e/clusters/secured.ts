import { type Clusters, until } from './Clusters';

export const webAccessor = 'acce5500-0000-4000-8000-000000000001';
export const webSecret = '5ec00000-0000-4000-8000-000000000002';

const webRules = `key_prefix "web/" {
  policy = "write"
}
key_prefix "web/private/" {
  policy = "deny"
}
service "web" {
  policy = "read"
}
node_prefix "" {
  policy = "read"
}
`;

/** Fills the agent that has access control: two services, of which one role may see one, and a login that gives this role. */
export async function seedSecured(clusters: Clusters, issuer: string) {
  await until('secure-1 accepts its management token', () => clusters.get('/v1/acl/token/self'));
  for (const Service of ['web', 'payments'])
    await clusters.put('/v1/catalog/register', { Node: 'host-1', Address: '10.0.0.1', Service: { Service } });
  await clusters.putKeys([
    ['web/port', '8080'],
    ['payments/password', 'hunter2'],
  ]);
  await clusters.put('/v1/acl/policy', {
    Name: 'web-config',
    Description: 'The keys of the web shop',
    Rules: webRules,
  });
  await clusters.put('/v1/acl/role', { Name: 'web-team', Policies: [{ Name: 'web-config' }] });
  await clusters.put('/v1/acl/token', {
    AccessorID: webAccessor,
    SecretID: webSecret,
    Description: 'Web deployments',
    ExpirationTTL: '20h',
    Roles: [{ Name: 'web-team' }],
    TemplatedPolicies: [{ TemplateName: 'builtin/service', TemplateVariables: { name: 'web' }, Datacenters: ['dc2'] }],
  });
  await clusters.put('/v1/acl/auth-method', {
    Name: 'company',
    DisplayName: 'Company account',
    Type: 'oidc',
    MaxTokenTTL: '8h',
    Config: {
      OIDCDiscoveryURL: issuer,
      OIDCClientID: 'praetor',
      OIDCClientSecret: 'praetor-secret',
      OIDCScopes: ['profile'],
      AllowedRedirectURIs: [`${clusters.url}/ui/oidc/callback`],
      ListClaimMappings: { groups: 'groups' },
    },
  });
  await clusters.put('/v1/acl/binding-rule', {
    AuthMethod: 'company',
    Selector: 'engineering in list.groups',
    BindType: 'role',
    BindName: 'web-team',
  });
}
