import { type ComponentProps, useId } from 'react';
import { TextField } from '../design/Fields';
import { useTopology } from './useTopology';

/** Suggests the services of the mesh, and takes any other name too. */
export function ServiceField({ dc, ...field }: { dc: string } & ComponentProps<typeof TextField>) {
  const id = useId();
  const services = useTopology(dc).data?.Services ?? [];
  return (
    <>
      <TextField {...field} list={id} />
      <datalist id={id}>
        {services.map(({ Name }) => (
          <option key={Name} value={Name} />
        ))}
      </datalist>
    </>
  );
}
