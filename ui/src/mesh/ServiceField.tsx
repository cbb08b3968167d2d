import { type ComponentProps, useId } from 'react';
import { TextField } from '../design/Fields';
import { useTopology } from './useTopology';

/** Suggests the services in the mesh, but accepts any name. */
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
