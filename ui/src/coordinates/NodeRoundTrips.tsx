import './coordinates.css';
import type { CatalogNode } from '../catalog/types';
import { Card } from '../design/Card';
import { type Column, Table } from '../design/Table';
import { compareNames, formatMilliseconds } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';
import { median, roundTrip } from './roundTrip';
import { usePositions } from './usePositions';

export function NodeRoundTrips({ dc, node }: { dc: string; node: CatalogNode }) {
  const t = useText();
  const live = usePositions(dc);
  const positions = live.data ?? [];
  const own = positions.find(({ Node }) => Node === node.Node);
  const rows = positions.flatMap((other) =>
    own && other !== own ? { name: other.Node, time: roundTrip(own, other) } : [],
  );
  const longest = rows.reduce((most, { time }) => Math.max(most, time), 0);
  const typical = median(rows.map(({ time }) => time));
  const columns: Column<(typeof rows)[number]>[] = [
    {
      id: 'name',
      title: t.node,
      compare: (a, b) => compareNames(a.name, b.name),
      cell: ({ name }) => <Link to={paths.node(dc, name)}>{name}</Link>,
    },
    {
      id: 'time',
      title: t.roundTrip,
      width: 130,
      compare: (a, b) => a.time - b.time,
      cell: ({ time }) => formatMilliseconds(time),
    },
    {
      id: 'bar',
      title: t.relative,
      only: 'wide',
      width: '55%',
      cell: ({ time }) => <div className="distance" style={{ width: `${(100 * time) / longest}%` }} />,
    },
  ];
  return (
    <Card title={t.title} aside={typical !== undefined && t.median(formatMilliseconds(typical))}>
      <Loaded live={live}>
        {() =>
          rows.length === 0 ? (
            <p className="padded muted">{t.none}</p>
          ) : (
            <Table label={t.title} rows={rows} columns={columns} getKey={({ name }) => name} sortedBy="time" />
          )
        }
      </Loaded>
    </Card>
  );
}
