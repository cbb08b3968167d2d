/** Written `key "name" { policy = "read" }`, or with `key_prefix`. */
export const namedResources = ['agent', 'event', 'key', 'node', 'query', 'service', 'session', 'team'];

/** Written `operator = "read"`. */
export const singleResources = ['acl', 'keyring', 'mesh', 'operator', 'peering'];

export const parseResource = (keyword: string) => keyword.toLowerCase().replace(/_prefix$/, '');

export const listLevels = (resource: string) =>
  resource === 'key' ? ['read', 'list', 'write', 'deny'] : ['read', 'write', 'deny'];

export const listAttributes = (resource: string) => (resource === 'service' ? ['policy', 'intentions'] : ['policy']);
