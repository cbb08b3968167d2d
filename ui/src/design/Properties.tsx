import { Fragment, type ReactNode } from 'react';

/** Names with their values. `empty` is shown when there are none. */
export function Properties({
  properties,
  empty,
}: {
  properties: Record<string, ReactNode> | null | undefined;
  empty?: string;
}) {
  const entries = Object.entries(properties ?? {});
  if (entries.length === 0) return <p className="padded muted">{empty}</p>;
  return (
    <dl className="facts padded">
      {entries.map(([name, value]) => (
        <Fragment key={name}>
          <dt>{name}</dt>
          <dd>{value === '' ? '–' : (value ?? '–')}</dd>
        </Fragment>
      ))}
    </dl>
  );
}
