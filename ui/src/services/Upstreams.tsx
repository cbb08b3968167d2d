import type { Instance, Upstream } from '../catalog/types';
import { Card } from '../design/Card';
import { type Column, Table } from '../design/Table';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';

/** An upstream that several sidecars have in common is listed once. */
export function Upstreams({ dc, sidecars }: { dc: string; sidecars: Instance[] }) {
  const t = useText();
  const all = sidecars.flatMap(({ Service }) => Service.Proxy?.Upstreams ?? []);
  const rows = [...new Map(all.map((it) => [buildKey(it), it])).values()];
  const columns: Column<Upstream>[] = [
    {
      id: 'upstream',
      title: t.service,
      cell: (it) =>
        it.DestinationPeer || it.DestinationType === 'prepared_query' ? (
          <span className="name">{it.DestinationName}</span>
        ) : (
          <Link className="name" to={paths.service(it.Datacenter || dc, it.DestinationName)}>
            {it.DestinationName}
          </Link>
        ),
    },
    { id: 'listener', title: t.localAddress, cell: (it) => <code>{formatListener(it)}</code> },
    { id: 'cluster', title: t.datacenterOrPeer, cell: (it) => it.DestinationPeer || it.Datacenter || dc },
  ];
  return (
    <Card title={t.upstreams}>
      {rows.length > 0 ? (
        <Table label={t.upstreams} rows={rows} columns={columns} getKey={buildKey} />
      ) : (
        <p className="padded muted">{t.noUpstreams}</p>
      )}
    </Card>
  );
}

const buildKey = (it: Upstream) =>
  JSON.stringify([it.DestinationName, it.DestinationPeer, it.Datacenter, formatListener(it)]);

function formatListener({ LocalBindAddress: host = '127.0.0.1', LocalBindPort: port, LocalBindSocketPath }: Upstream) {
  if (!port) return LocalBindSocketPath;
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
