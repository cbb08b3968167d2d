// biome-ignore lint/suspicious/noControlCharactersInRegex: the colour codes of a terminal begin with this character.
const withoutColours = (output: string) => output.replace(/\u001b\[[\d;?]*[A-Za-z]/g, '');

/** The output of a check in one line, without the request that HTTP and TCP checks put before the reason. */
export const reasonIn = (output: string) =>
  withoutColours(output)
    .replace(/^(\w+ "\S+": |HTTP [A-Z]+ \S+: )/, '')
    .replace(/^dial \w+ \S+: (connect: )?/, '')
    .replace(/ Output:\s*$/, '')
    .replace(/\s+/g, ' ')
    .trim();

/** Deeper JSON is not indented further: the size of the result would be quadratic. */
const depthMax = 12;

/** The output without colour codes, and with JSON at its end indented. */
export function formatOutput(output: string): string {
  const text = withoutColours(output);
  const start = text.search(/(?<=^|\s)[{[]/);
  if (start < 0 || !isJson(text.slice(start))) return text;
  // Indent the text directly, because parsing and serializing it would round large numbers.
  let depth = 0;
  const line = (change: number) => {
    depth += change;
    return `\n${'  '.repeat(Math.min(depth, depthMax))}`;
  };
  const json = text.slice(start).replace(/"(?:\\.|[^"\\])*"|\{\}|\[\]|[{}[\],:]|\s+/g, (token) => {
    if (token === '{' || token === '[') return token + line(1);
    if (token === '}' || token === ']') return line(-1) + token;
    return token === ',' ? token + line(0) : token === ':' ? ': ' : token.trim();
  });
  return text.slice(0, start) + json;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
