import './coordinates.css';
import { Card } from '../design/Card';
import { formatMilliseconds } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { UnlessHidden } from '../live/UnlessHidden';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';
import { type Position, roundTrip } from './roundTrip';
import { usePositions } from './usePositions';

/** A node's own page lists its round-trip times to all other nodes. */
const farthestMax = 7;

/** The times from each server to the other servers and to the nodes that are farthest from them. */
export function RoundTripMap({ dc, serverNames }: { dc: string; serverNames?: string[] }) {
  const t = useText();
  return (
    <Card title={t.title} aside={t.farthest}>
      <Loaded live={usePositions(dc)}>
        {(positions) => {
          if (!serverNames) return <p className="padded muted">{t.noServers}</p>;
          const servers = positions.filter(({ Node }) => serverNames.includes(Node));
          if (servers.length === 0 || positions.length < 2)
            return (
              <UnlessHidden isSmall>
                <p className="padded muted">{t.none}</p>
              </UnlessHidden>
            );
          return (
            <Matrix dc={dc} servers={servers} others={positions.filter((position) => !servers.includes(position))} />
          );
        }}
      </Loaded>
    </Card>
  );
}

function Matrix({ dc, servers, others }: { dc: string; servers: Position[]; others: Position[] }) {
  const t = useText();
  const buildRow = (node: Position) => ({ node, worst: Math.max(...servers.map((server) => roundTrip(node, server))) });
  const rows = [
    ...servers.map(buildRow),
    ...others
      .map(buildRow)
      .sort((a, b) => a.worst - b.worst)
      .slice(-farthestMax),
  ];
  const longest = Math.max(...rows.map(({ worst }) => worst));
  const shade = (time: number) => `color-mix(in srgb, var(--accent) ${4 + (34 * time) / longest}%, var(--surface))`;
  return (
    <table className="round-trip-map" aria-label={t.title}>
      <thead>
        <tr>
          <th>{t.node}</th>
          {servers.map(({ Node }) => (
            <th key={Node} title={Node}>
              {Node}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ node }) => (
          <tr key={node.Node}>
            <th scope="row">
              <Link title={node.Node} to={`${paths.node(dc, node.Node)}/round-trip-time`}>
                {node.Node}
              </Link>
            </th>
            {servers.map((server) =>
              server === node ? (
                <td key={server.Node}>–</td>
              ) : (
                <td key={server.Node} style={{ background: shade(roundTrip(node, server)) }}>
                  {formatMilliseconds(roundTrip(node, server))}
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
