/** The value, flags and expiry of a KV entry, in lossless encodings. */
export interface Content {
  /** Base64. */
  value: string;
  /** A decimal string, because flags have 64 bits and a JavaScript number holds only 53. */
  flags: string;
  /** When the key expires, in the format of RFC 3339. A write sends it back, because it would otherwise remove the TTL. */
  expiresAt?: string;
  /** A new TTL that the user has entered, such as `30m`. It replaces `expiresAt`. */
  ttl?: string;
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

export const isSameContent = (a: Content, b: Content) =>
  a.value === b.value && a.flags === b.flags && (a.ttl || a.expiresAt) === (b.ttl || b.expiresAt);

/** Whether a write of the content can have stored the entry. Only the leader knows at what time a new TTL ends. */
export const isResultOfWrite = (stored: Entry, content: Content) =>
  isSameContent(stored, content.ttl && stored.expiresAt ? withExpiry(content, stored.expiresAt) : content);

export const withExpiry = (content: Content, expiresAt?: string): Content => ({
  ...content,
  expiresAt,
  ttl: undefined,
});

export const areValidFlags = (flags: string) => /^(0|[1-9]\d{0,19})$/.test(flags) && BigInt(flags) < 2n ** 64n;

// Neither pattern below can match inside a JSON string, where every quotation mark is escaped.

/** Like `JSON.parse`, but flags become strings. */
export const parseWithFlags = (json: string) => JSON.parse(json.replace(/("flags"\s*:\s*)(\d+)/gi, '$1"$2"'));

/** Like `JSON.stringify`, but flags become numbers. */
export const stringifyWithFlags = (value: unknown, indent?: string) =>
  JSON.stringify(value, null, indent).replace(/("flags": ?)"(\d+)"/gi, '$1$2');
