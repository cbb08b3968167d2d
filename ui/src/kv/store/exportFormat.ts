import { areValidFlags, type NamedContent, parseWithFlags, stringifyWithFlags } from './entry';

/** The format of `consul kv export`. */
export const writeExport = (entries: NamedContent[]) =>
  `${stringifyWithFlags(
    entries.map(({ key, flags, value, expiresAt }) => ({ key, flags, value, expires_at: expiresAt })),
    '\t',
  )}\n`;

/** Throws unless every entry is valid. If a key is repeated, the last entry wins, as in `consul kv import`. */
export function readExport(json: string): NamedContent[] {
  const items: unknown = parseWithFlags(json);
  if (!Array.isArray(items)) throw new Error('[{"key": …, "flags": …, "value": …}]');
  return [...new Map(items.map(readItem).map((entry) => [entry.key, entry])).values()];
}

function readItem(item: Record<string, unknown> | null, position: number): NamedContent {
  const key = item?.key ?? item?.Key;
  const flags = item?.flags ?? item?.Flags ?? '0';
  const value = item?.value ?? item?.Value ?? '';
  if (typeof key !== 'string' || key === '') throw new Error(`[${position}].key`);
  if (typeof flags !== 'string' || !areValidFlags(flags)) throw new Error(`[${position}].flags`);
  if (typeof value !== 'string' || value.length % 4 !== 0 || !/^[A-Za-z\d+/]*={0,2}$/.test(value))
    throw new Error(`[${position}].value (base64)`);
  const expiresAt = item?.expires_at ?? item?.ExpiresAt ?? undefined;
  if (expiresAt !== undefined && (typeof expiresAt !== 'string' || Number.isNaN(Date.parse(expiresAt))))
    throw new Error(`[${position}].expires_at`);
  return { key, flags, value, expiresAt };
}
