import { path } from '../api/url';
import { encodeName, fitsInPath, isFolder } from '../kv/store/names';

/** The paths of the pages. They match those of Consul's web UI, so that bookmarks keep working. */
export const paths = {
  section: (dc: string, section: string) => path`${dc}/${section}`,
  service: (dc: string, name: string) => path`${dc}/services/` + buildSegment(name),
  search: (dc: string, text: string) => path`${dc}/services?filter=${text}`,
  instance: (dc: string, name: string, node: string, id: string) =>
    [name, node, id].every(fitsInPath)
      ? path`${dc}/services/${name}/instances/${node}/${id}`
      : path`${dc}/services/-/instances/-/-?name=${name}&node=${node}&id=${id}`,
  node: (dc: string, name: string, tab = '') => path`${dc}/nodes/` + buildSegment(name, tab && `/${tab}`),
  /** A key, or a folder if it is empty or ends with a slash. */
  key: (dc: string, key: string) => kv(dc, isFolder(key) ? key : `${key}/edit`),
  kv,
  /** The list of tokens, policies, roles or auth methods. */
  aclList: (dc: string, segment: string) => path`${dc}/acls/${segment}`,
  aclCreate: (dc: string, segment: string) => path`${dc}/acls/${segment}/create`,
  /** An auth method may have the name "create". */
  aclObject: (dc: string, segment: string, id: string) =>
    path`${dc}/acls/${segment}/${id}` + (id === 'create' ? '/edit' : ''),
};

/** Uses a query parameter for a name that the agent would redirect or reject in a path. */
function kv(dc: string, rest: string): string {
  return path`${dc}/kv/` + (fitsInPath(rest) ? '' : '?path=') + encodeName(rest);
}

const buildSegment = (name: string, rest = '') =>
  fitsInPath(name) ? path`${name}` + rest : `-${rest}${path`?name=${name}`}`;
