import { request } from '../../api/client';
import { encodeName } from '../../kv/store/names';

export interface ConfigEntry {
  Kind: string;
  Name?: string;
  CreateIndex?: number;
  ModifyIndex?: number;
}

/** The entry of the kind `mesh` has no name of its own. */
export const nameOfEntry = ({ Kind, Name }: ConfigEntry) => Name ?? Kind;

export const textOfEntry = (entry: ConfigEntry) =>
  `${JSON.stringify({ ...entry, CreateIndex: undefined, ModifyIndex: undefined, Hash: undefined }, null, 2)}\n`;

/** `name` has the form `KIND/NAME`. Returns null if the config entry does not exist. */
export async function readEntry(dc: string, name: string): Promise<ConfigEntry | null> {
  const response = await request('GET', `/v1/config/${encodeName(name)}`, { query: { dc }, accept: [404] });
  return response.ok ? response.json() : null;
}
