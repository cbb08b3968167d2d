export interface AclObject {
  Description?: string;
  ModifyIndex?: number;
}

export interface NamedLink {
  ID: string;
  Name: string;
}

export interface TemplatedPolicy {
  TemplateName: string;
  TemplateVariables?: { name: string };
  Datacenters?: string[];
}

/** What gives a token or a role its permissions. Only a token has roles. */
export interface Grants {
  Policies?: NamedLink[];
  Roles?: NamedLink[];
  ServiceIdentities?: { ServiceName: string; Datacenters?: string[] }[];
  NodeIdentities?: { NodeName: string; Datacenter: string }[];
  TemplatedPolicies?: TemplatedPolicy[];
}

export interface Token extends AclObject, Grants {
  AccessorID: string;
  /** `<hidden>` if the user lacks acl:write. */
  SecretID: string;
  Local?: boolean;
  AuthMethod?: string;
  CreateTime?: string;
  ExpirationTime?: string;
  ExpirationTTL?: string;
}

export interface Policy extends AclObject, NamedLink {
  Rules: string;
  Datacenters?: string[] | null;
}

export type Role = AclObject & NamedLink & Grants;

export interface AuthMethod extends AclObject {
  Name: string;
  Type: string;
  DisplayName?: string;
  MaxTokenTTL?: string;
  TokenLocality?: string;
  /** Becomes a string when the user edits it. */
  Config?: object | string;
}

export interface BindingRule extends AclObject {
  ID: string;
  AuthMethod: string;
  Selector?: string;
  BindType: string;
  BindName: string;
  BindVars?: { name: string };
}
