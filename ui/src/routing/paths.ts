import { path } from '../api/url';

/** The addresses of pages. They have the shapes of Consul's console, so that bookmarks keep working. */
export const paths = {
  section: (dc: string, section: string) => path`${dc}/${section}`,
  service: (dc: string, name: string) => path`${dc}/services/${name}`,
  instance: (dc: string, name: string, node: string, id: string) =>
    path`${dc}/services/${name}/instances/${node}/${id}`,
  node: (dc: string, name: string) => path`${dc}/nodes/${name}`,
  /** A key, or a folder if it is empty or ends with a slash. */
  key: (dc: string, key: string) => path`${dc}/kv/` + encodeKey(key) + (key === '' || key.endsWith('/') ? '' : '/edit'),
};

/** Slashes stay readable unless the key has a segment that a browser or a server would remove from a path. */
function encodeKey(key: string): string {
  const encoded = encodeURIComponent(key);
  return /(^|\/)(\/|\.\.?(\/|$))/.test(key) ? encoded : encoded.replaceAll('%2F', '/');
}
