/** The value and flags of a KV entry, in lossless encodings. */
export interface Content {
  /** Base64. */
  value: string;
  /** A decimal string, because flags have 64 bits and a JavaScript number holds only 53. */
  flags: string;
}

export interface NamedContent extends Content {
  key: string;
}

export interface Entry extends NamedContent {
  /** The index of the last change. */
  index: number;
  /** The session that holds the lock. */
  session?: string;
  /** How often the lock was acquired. */
  lockIndex?: number;
}

export const isSameContent = (a: Content, b: Content) => a.value === b.value && a.flags === b.flags;

export const areValidFlags = (flags: string) => /^(0|[1-9]\d{0,19})$/.test(flags) && BigInt(flags) < 2n ** 64n;

// Neither pattern below can match inside a JSON string, where every quotation mark is escaped.

/** Like `JSON.parse`, but flags become strings. */
export const parseWithFlags = (json: string) => JSON.parse(json.replace(/("flags"\s*:\s*)(\d+)/gi, '$1"$2"'));

/** Like `JSON.stringify`, but flags become numbers. */
export const stringifyWithFlags = (value: unknown, indent?: string) =>
  JSON.stringify(value, null, indent).replace(/("flags": ?)"(\d+)"/gi, '$1$2');
