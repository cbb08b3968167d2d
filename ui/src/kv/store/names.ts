export const isFolder = (name: string) => name === '' || name.endsWith('/');

export const asFolder = (name: string) => (isFolder(name) ? name : `${name}/`);

/** The folder that contains a key or a folder. */
export const findParent = (name: string) => name.slice(0, name.slice(0, -1).lastIndexOf('/') + 1);

export const extractLastPart = (name: string) => name.slice(findParent(name).length);

/** The folders in a name, outermost first: `a/` and `a/b/` for `a/b/c` and for `a/b/`. */
export const foldersIn = (name: string) => [...name.matchAll(/\//g)].map(({ index }) => name.slice(0, index + 1));

/** Real keys are not this deep. Rendering a link and a row for thousands of nested folders would freeze the tab. */
const shownDepthMax = 32;

/** The folders in a name that get a breadcrumb, and that the tree opens by itself. */
export const shownFoldersIn = (name: string) => foldersIn(name).slice(0, shownDepthMax);

/** The innermost folder that contains all the names. */
export function commonFolder(names: readonly string[]): string {
  let folder = findParent(names[0] ?? '');
  for (const name of names) while (!findParent(name).startsWith(folder)) folder = findParent(folder);
  return folder;
}

/** Omits each name that is inside a folder that is also in `names`. */
export const outermost = (names: ReadonlySet<string>) =>
  [...names].filter((name) => !foldersIn(findParent(name)).some((folder) => names.has(folder)));

/** False if a URL path with this name would be redirected (`a//b`, `a/../b`) or rejected (unprintable characters). */
export const fitsInPath = (name: string) => !/(^|\/)(\/|\.\.?(\/|$))|(?! )[\p{C}\p{Z}]/u.test(name);

export const encodeName = (name: string) => encodeURIComponent(name).replaceAll('%2F', '/');

export const buildApiPath = (name: string) => `/v1/kv/${encodeName(name)}`;

/** JSON responses replace invalid UTF-8 in a name, so the web UI does not know the real name. */
export const isGarbled = (name: string) => name.includes('\uFFFD');
