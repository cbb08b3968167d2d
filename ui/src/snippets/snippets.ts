export interface ShownQuery {
  /** Path and query of the GET request, encoded. */
  http: string;
  /** The equivalent DNS query, if there is one. The name includes the domain. */
  dns?: { name: string; type: string };
}

/** Quotes an argument for a POSIX shell, so that a name from the catalog cannot run a command when pasted. */
export function quote(argument: string): string {
  if (/^[\w@%+=:,./-]+$/.test(argument)) return argument;
  return `'${argument.replaceAll("'", `'\\''`).replace(/[^\P{Cc}\n]+/gu, printed)}'`;
}

/** All positional arguments of a command. Without `--`, a name such as `-http-addr=HOST` would be read as a flag. */
export function positional(...names: string[]): string[] {
  return names.some((name) => name.startsWith('-')) ? ['--', ...names] : names;
}

/** A terminal acts on a pasted control character, such as Ctrl-C, even inside quotes. */
function printed(controls: string): string {
  const escapes = [...new TextEncoder().encode(controls)].map((byte) => `\\${byte.toString(8)}`);
  return `'"$(printf '${escapes.join('')}')"'`;
}

/** The snippet reads the token from an environment variable, so it is safe to share. */
export function curl(url: string, hasToken: boolean): string {
  return `curl ${hasToken ? '-H "X-Consul-Token: $CONSUL_HTTP_TOKEN" ' : ''}${quote(url)}`;
}

export function csharp(url: string, hasToken: boolean): string {
  const header =
    'http.DefaultRequestHeaders.Add("X-Consul-Token",\n    Environment.GetEnvironmentVariable("CONSUL_HTTP_TOKEN"));';
  return [
    'using var http = new HttpClient();',
    ...(hasToken ? [header] : []),
    `var reply = await http.GetStringAsync(\n    ${JSON.stringify(url)});`,
    'Console.WriteLine(reply);',
  ].join('\n');
}

export function dig(host: string, port: number, { name, type }: NonNullable<ShownQuery['dns']>): string {
  // dig does not know `--`. Its flag -q marks a name that looks like an option or a server.
  const query = /^[-+@]/.test(name) ? `-q ${quote(name)}` : quote(name);
  return `dig @${host.replace(/[[\]]/g, '')} -p ${port} ${query} ${type}`;
}
