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

/**
 * Counts a snapshot's records in the browser. Throws if the file is not a snapshot. Only the servers verify the
 * checksums.
 */
export async function inspect(archive: Blob): Promise<Contents> {
  const { createTarDecoder } = await import('modern-tar');
  const files = archive
    .stream()
    .pipeThrough(new DecompressionStream('gzip'))
    .pipeThrough(createTarDecoder())
    .getReader();
  const contents: Contents = { datacenter: '', index: 0, counts: {} };
  for (const missing = new Set(['meta.json', 'state.bin']); missing.size > 0;) {
    const { value: file } = await files.read();
    if (!file) throw new Error(`The archive has no ${[...missing].join(' and no ')}.`);
    if (!missing.delete(file.header.name)) await file.body.cancel();
    else if (file.header.name === 'state.bin') await countAll(contents, file.body);
    else contents.index = Number((await new Response(file.body).json()).Index);
  }
  return contents;
}

async function countAll(contents: Contents, state: ReadableStream<Uint8Array>) {
  const { decodeMultiStream } = await import('@msgpack/msgpack');
  // After the header, each record is preceded by a type byte, which msgpack decodes as a number.
  let type: unknown;
  for await (const value of decodeMultiStream<undefined>(state, { rawStrings: true })) {
    if (typeof type === 'number') count(contents, type, value as Registration);
    type = value;
  }
}

function count(contents: Contents, type: number, record: Registration) {
  if (type === 0 && (record.Check || record.PeerName?.length)) return;
  const kind = type === 0 ? (record.Service ? 'instances' : 'nodes') : kindsByType[type as keyof typeof kindsByType];
  if (kind) contents.counts[kind] = (contents.counts[kind] ?? 0) + 1;
  if (type === 0) contents.datacenter ||= new TextDecoder().decode(record.Datacenter);
}
