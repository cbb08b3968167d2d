import { tokenName } from './names';
import type { AuthMethod, BindingRule, Policy, Role, Token } from './types';

/** A kind of ACL object. `one` and `many` are both API path segments and message keys. */
export interface Kind<T> {
  one: 'token' | 'policy' | 'role' | 'auth-method' | 'binding-rule';
  many: 'tokens' | 'policies' | 'roles' | 'auth-methods' | 'binding-rules';
  idOf: (object: T) => string;
  nameOf: (object: T) => string;
}

export const tokens: Kind<Token> = { one: 'token', many: 'tokens', idOf: (it) => it.AccessorID, nameOf: tokenName };

export const policies: Kind<Policy> = { one: 'policy', many: 'policies', idOf: (it) => it.ID, nameOf: (it) => it.Name };

export const roles: Kind<Role> = { one: 'role', many: 'roles', idOf: (it) => it.ID, nameOf: (it) => it.Name };

export const authMethods: Kind<AuthMethod> = {
  one: 'auth-method',
  many: 'auth-methods',
  idOf: (it) => it.Name,
  nameOf: (it) => it.Name,
};

export const bindingRules: Kind<BindingRule> = {
  one: 'binding-rule',
  many: 'binding-rules',
  idOf: (it) => it.ID,
  nameOf: (it) => `${it.BindType}: ${it.BindName}`,
};
