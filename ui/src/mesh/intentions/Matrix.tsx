import { type ReactNode, useState } from 'react';
import { distinct } from '../../catalog/search';
import { Link } from '../../routing/Link';
import { Decision } from '../Decision';
import { useText as useMeshText } from '../messages';
import { type MeshEdge, nameOfEdge } from '../useTopology';
import { IntentionDialog } from './IntentionDialog';
import { buildEntryPath, type Intention, isLocal, nameOfIntention } from './intention';
import { useText } from './messages';

/** More rows or columns would be unreadable. The user can search for the other services. */
const namesMax = 40;

interface Props {
  dc: string;
  intentions: Intention[];
  edges: MeshEdge[];
  /** Selects rows and columns. Their cells are all shown. */
  search: string;
}

/**
 * A matrix of sources and destinations. A pair without its own intention shows the inherited decision if the pair is an
 * edge of the topology.
 */
export function Matrix({ dc, intentions, edges, search }: Props) {
  const t = { ...useMeshText(), ...useText() };
  const [open, setOpen] = useState<Intention>();
  const stored = new Map(intentions.filter(isLocal).map((it) => [nameOfIntention(it), it]));
  const inherited = new Map(edges.map((edge) => [nameOfEdge(edge), t[edge.Action]]));
  const pairs = [
    ...stored.values(),
    ...edges.map((it) => ({ SourceName: it.Source, DestinationName: it.Destination })),
  ].filter((it) => nameOfIntention(it).includes(search));
  const sources = distinct(pairs.map((it) => it.SourceName));
  const destinations = distinct(pairs.map((it) => it.DestinationName));

  function cell(SourceName: string, DestinationName: string) {
    const blank: Intention = { SourceName, DestinationName, Action: 'allow' };
    const name = nameOfIntention(blank);
    const own = stored.get(name);
    if (own && !own.Action)
      return (
        <Link to={buildEntryPath(dc, own)}>
          <Decision action="conditional" />
        </Link>
      );
    const label = `${name}: ${own?.Action ? t[own.Action] : (inherited.get(name) ?? t.create)}`;
    return (
      <button type="button" className="muted small" aria-label={label} onClick={() => setOpen(own ?? blank)}>
        {own?.Action ? <Decision action={own.Action} /> : (inherited.get(name) ?? '+')}
      </button>
    );
  }
  return (
    <div className="padded stack">
      <Grid rows={sources.slice(0, namesMax)} columns={destinations.slice(0, namesMax)} cell={cell} />
      <p className="muted small">{t.matrixLegend}</p>
      {Math.max(sources.length, destinations.length) > namesMax && <p className="notice">{t.matrixCut(namesMax)}</p>}
      {open && (
        <IntentionDialog dc={dc} title={nameOfIntention(open)} initial={open} onClose={() => setOpen(undefined)} />
      )}
    </div>
  );
}

function Grid({
  rows,
  columns,
  cell,
}: {
  rows: string[];
  columns: string[];
  cell: (row: string, column: string) => ReactNode;
}) {
  const t = useMeshText();
  return (
    <div className="mesh-matrix">
      <table aria-label={t.intentions}>
        <thead>
          <tr>
            <th scope="col" className="muted small">
              {t.source} ↓<br />
              {t.destination} →
            </th>
            {columns.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row}>
              <th scope="row">{row}</th>
              {columns.map((column) => (
                <td key={column}>{cell(row, column)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
