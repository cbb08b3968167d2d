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
