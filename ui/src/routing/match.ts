/**
 * Matches a path that is still encoded, so that a name may contain a slash. In the pattern, `:name` takes one segment
 * and a final `*` takes all that remains, as `rest`. Returns the decoded values, or undefined if the path does not match.
 */
export function match(pattern: string, path: string): Record<string, string> | undefined {
  const segments = path.split('/');
  const parts = pattern.split('/');
  const values: Record<string, string> = {};
  for (const [position, part] of parts.entries()) {
    const segment = segments[position];
    if (part === '*') return { ...values, rest: decode(segments.slice(position).join('/')) };
    if (part.startsWith(':') && segment) values[part.slice(1)] = decode(segment);
    else if (part !== segment) return undefined;
  }
  return segments.slice(parts.length).join('') === '' ? values : undefined;
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // A URL that was typed by hand may contain a percent sign that is not a valid escape.
    return text;
  }
}
