import { TextField } from '../../design/Fields';
import { useText } from '../messages';

/** A field for comma-separated names. Empty names stay while the user types, and `toRequestBody` removes them. */
export function DatacentersField({
  value,
  onChange,
}: {
  value?: string[] | null;
  onChange: (names: string[]) => void;
}) {
  const t = useText();
  return (
    <TextField
      label={t.datacenters}
      placeholder={t.allOrSome}
      value={value?.join(',')}
      onChange={(text) => onChange(text.split(/[\s,]+/))}
    />
  );
}
