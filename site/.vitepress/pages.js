// Maps the repository's files to the pages of the site. All paths are relative to the repository.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));

export const read = (file) => readFileSync(join(root, file), 'utf8');

/** A README is the index page of its directory. */
export const routeOf = (file) => file.replace(/README\.md$/, 'index.md');

/** The Markdown files in a directory. The list is empty if the path is not a directory. */
export function pagesIn(directory) {
  if (!statSync(join(root, directory), { throwIfNoEntry: false })?.isDirectory()) return [];
  return readdirSync(join(root, directory))
    .filter((name) => name.endsWith('.md'))
    .sort()
    .map((name) => join(directory, name));
}
