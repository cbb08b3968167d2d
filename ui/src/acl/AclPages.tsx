import './acl.css';
import { useLocation } from '../routing/location';
import { match } from '../routing/match';
import { NoPage } from '../shell/NoPage';
import { AuthMethodPage, AuthMethodsPage } from './methods/AuthMethodPages';
import { BindingRulePage } from './methods/BindingRulePage';
import { MayWrite, useWritePermission } from './objects/mayWrite';
import { PoliciesPage, PolicyPage } from './PolicyPages';
import { RolePage, RolesPage } from './RolePages';
import { TokenPage } from './tokens/TokenPage';
import { TokensPage } from './tokens/TokensPage';

const pages = new Map([
  ['tokens', { List: TokensPage, One: TokenPage }],
  ['policies', { List: PoliciesPage, One: PolicyPage }],
  ['roles', { List: RolesPage, One: RolePage }],
  ['auth-methods', { List: AuthMethodsPage, One: AuthMethodPage }],
  // Binding rules are listed on the page of their auth method.
  ['binding-rules', { List: AuthMethodsPage, One: BindingRulePage }],
]);

export default function AclPages({ dc }: { dc: string }) {
  const { path } = useLocation();
  const mayWrite = useWritePermission(dc);
  const kind = pages.get(match(':dc/acls/:kind/*', path)?.kind ?? 'tokens');
  const id = match(':dc/acls/:kind/:id/*', path)?.id;
  const isNew = match(':dc/acls/:kind/create', path);
  if (!kind) return <NoPage dc={dc} />;
  return (
    <MayWrite value={mayWrite}>
      {id ? <kind.One key={path} dc={dc} id={isNew ? undefined : id} /> : <kind.List dc={dc} />}
    </MayWrite>
  );
}
