import { tokenName } from './names';
import type { AuthMethod, BindingRule, Policy, Role, Token } from './types';

/** A kind of ACL object. `one` and `many` are both API path segments and message keys. */
export interface Kind<T> {
  one: 'token' | 'policy' | 'role' | 'auth-method' | 'binding-rule';
  many: 'tokens' | 'policies' | 'roles' | 'auth-methods' | 'binding-rules';
  getId: (object: T) => string;
  getName: (object: T) => string;
}

export const tokens: Kind<Token> = { one: 'token', many: 'tokens', getId: (it) => it.AccessorID, getName: tokenName };

export const policies: Kind<Policy> = {
  one: 'policy',
  many: 'policies',
  getId: (it) => it.ID,
  getName: (it) => it.Name,
};

export const roles: Kind<Role> = { one: 'role', many: 'roles', getId: (it) => it.ID, getName: (it) => it.Name };

export const authMethods: Kind<AuthMethod> = {
  one: 'auth-method',
  many: 'auth-methods',
  getId: (it) => it.Name,
  getName: (it) => it.Name,
};

export const bindingRules: Kind<BindingRule> = {
  one: 'binding-rule',
  many: 'binding-rules',
  getId: (it) => it.ID,
  getName: (it) => `${it.BindType}: ${it.BindName}`,
};
