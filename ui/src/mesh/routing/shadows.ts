export interface Match {
  PathExact?: string;
  PathPrefix?: string;
  PathRegex?: string;
  CaseInsensitive?: boolean;
  Methods?: string[];
  Header?: object[];
  QueryParam?: object[];
}

/**
 * Whether an earlier route is certain to match every request of a later route. Regular expressions and conditions are
 * compared only as text.
 */
export function shadows(earlier: Match = {}, later: Match = {}): boolean {
  return (
    coversPath(earlier, later) &&
    (!earlier.Methods?.length || (!!later.Methods?.length && isSubset(later.Methods, earlier.Methods))) &&
    isSubset(earlier.Header, later.Header) &&
    isSubset(earlier.QueryParam, later.QueryParam)
  );
}

const isSubset = (some: unknown[] = [], all: unknown[] = []) =>
  some.every((one) => all.some((other) => JSON.stringify(one) === JSON.stringify(other)));

function coversPath({ PathExact, PathPrefix = '/', PathRegex, CaseInsensitive }: Match, later: Match) {
  if (PathRegex) return PathRegex === later.PathRegex;
  if (!PathExact && PathPrefix === '/') return true;
  if (later.CaseInsensitive && !CaseInsensitive) return false;
  const fold = (path = '') => (CaseInsensitive ? path.toLowerCase() : path);
  return PathExact
    ? fold(PathExact) === fold(later.PathExact)
    : fold(later.PathExact ?? later.PathPrefix).startsWith(fold(PathPrefix));
}
