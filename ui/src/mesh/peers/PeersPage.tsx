import { Network } from 'lucide-react';
import { Card } from '../../design/Card';
import { Copyable } from '../../design/Copyable';
import { Empty } from '../../design/Empty';
import { Properties } from '../../design/Properties';
import type { State } from '../../health/health';
import { StateBadge } from '../../health/StateBadge';
import { formatDate } from '../../i18n/format';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { useText } from './messages';

interface Peering {
  Name: string;
  State: string;
  PeerServerAddresses?: string[];
  StreamStatus: {
    ImportedServices: string[] | null;
    ExportedServices: string[] | null;
    LastHeartbeat: string | null;
    LastReceive: string | null;
    Failure?: string;
  };
}

const tones: Record<string, State> = { ACTIVE: 'passing', FAILING: 'critical', TERMINATED: 'critical' };

export function PeersPage({ dc }: { dc: string }) {
  const t = useText();
  // Only the leader knows the streams, and their changes wake no blocking query.
  const live = useLive<Peering[]>('/v1/peerings', { dc, stale: false }, 3);
  return (
    <Loaded live={live}>
      {(peers) =>
        peers.length === 0 ? (
          <Empty icon={Network} title={t.empty}>
            <p>{t.emptyAdvice}</p>
            <Copyable text="praetor peering generate-token -name other" />
          </Empty>
        ) : (
          <div className="columns">
            {peers.map((peer) => (
              <PeerCard key={peer.Name} peer={peer} />
            ))}
          </div>
        )
      }
    </Loaded>
  );
}

function PeerCard({ peer }: { peer: Peering }) {
  const t = useText();
  const { LastHeartbeat, LastReceive, ImportedServices, ExportedServices, Failure } = peer.StreamStatus;
  return (
    <Card title={peer.Name} aside={<StateBadge state={tones[peer.State] ?? 'warning'} label={peer.State} />}>
      {Failure && <p className="notice critical">{Failure}</p>}
      <Properties
        properties={{
          [t.heartbeat]: LastHeartbeat && formatDate(LastHeartbeat),
          [t.received]: LastReceive && formatDate(LastReceive),
          [t.addresses]: peer.PeerServerAddresses?.join(', '),
          [t.imported]: ImportedServices?.join(', '),
          [t.exported]: ExportedServices?.join(', '),
        }}
      />
    </Card>
  );
}
