/** The types of the records that are counted, as in the Raft log. Type 0 is a node, an instance or a check. */
const kindsByType = { 2: 'keys', 3: 'sessions', 17: 'tokens', 19: 'policies', 22: 'entries' } as const;

export const countedKinds = ['nodes', 'instances', ...Object.values(kindsByType)] as const;

export interface Contents {
  datacenter: string;
  index: number;
  counts: Partial<Record<(typeof countedKinds)[number], number>>;
}

interface Registration {
  Datacenter?: Uint8Array;
  PeerName?: Uint8Array;
  Service?: object;
  Check?: object;
}

const blockBytes = 512;

/** Counts the records of a snapshot, in the browser. Throws if it is none. Its checksums are left to the servers. */
export async function inspect(archive: Blob): Promise<Contents> {
  const { decodeMultiStream } = await import('@msgpack/msgpack');
  const tar = await new Response(archive.stream().pipeThrough(new DecompressionStream('gzip'))).blob();
  const index = Number(JSON.parse(await (await fileIn(tar, 'meta.json')).text()).Index);
  const contents: Contents = { datacenter: '', index, counts: {} };
  // After a header, each record follows its type, which is one byte and so reads as a number.
  let type: unknown;
  for await (const value of decodeMultiStream<undefined>((await fileIn(tar, 'state.bin')).stream(), {
    rawStrings: true,
  })) {
    if (typeof type === 'number') count(contents, type, value as Registration);
    type = value;
  }
  return contents;
}

function count(contents: Contents, type: number, record: Registration) {
  if (type === 0 && (record.Check || record.PeerName?.length)) return;
  const kind = type === 0 ? (record.Service ? 'instances' : 'nodes') : kindsByType[type as keyof typeof kindsByType];
  if (kind) contents.counts[kind] = (contents.counts[kind] ?? 0) + 1;
  if (type === 0) contents.datacenter ||= new TextDecoder().decode(record.Datacenter);
}

/** A tar has a header block before each file, with the name at its start and the size in octal at byte 124. */
async function fileIn(tar: Blob, name: string): Promise<Blob> {
  for (let at = 0; at < tar.size; ) {
    const header = await tar.slice(at, at + blockBytes).text();
    const size = Number.parseInt(header.slice(124, 136), 8);
    if (!(size >= 0)) break;
    at += blockBytes;
    if (header.startsWith(`${name}\0`)) return tar.slice(at, at + size);
    at += Math.ceil(size / blockBytes) * blockBytes;
  }
  throw new Error(`The archive has no ${name}.`);
}
