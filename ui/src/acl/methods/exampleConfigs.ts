import { oidcRedirectUri } from '../../signin/oidc';

/** The initial configuration of a new auth method, by type. */
export const exampleConfigs: Record<string, object> = {
  oidc: {
    OIDCDiscoveryURL: '',
    OIDCClientID: '',
    OIDCClientSecret: '',
    AllowedRedirectURIs: [oidcRedirectUri, 'http://localhost:8550/oidc/callback'],
    ClaimMappings: { sub: 'user' },
    ListClaimMappings: { groups: 'groups' },
  },
  jwt: { JWKSURL: '', BoundIssuer: '', BoundAudiences: [], ClaimMappings: { sub: 'user' } },
  kubernetes: { Host: '', CACert: '', ServiceAccountJWT: '' },
  'aws-iam': { BoundIAMPrincipalARNs: [], ServerIDHeaderValue: '' },
};
