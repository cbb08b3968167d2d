import { Card } from '../design/Card';
import { Properties } from '../design/Properties';
import { StateBadge } from '../health/StateBadge';
import { useLeader } from '../live/Connection';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { listServers, useAutopilot } from './autopilot';
import { useText } from './messages';
import { ServerTable, Verdict } from './ServerTable';

export function RaftPeers({ dc }: { dc: string }) {
  return useLeader(dc).data === '' ? <WithoutLeader dc={dc} /> : <WithLeader dc={dc} />;
}

function WithLeader({ dc }: { dc: string }) {
  const t = useText();
  const live = useAutopilot(dc);
  return (
    <Card
      title={t.servers}
      aside={
        live.data && live.data.FailureTolerance === 0 && listServers(live.data).length > 1 ? (
          <StateBadge state="critical" label={t.tolerates(0)} />
        ) : (
          live.data && (
            <>
              {t.tolerates(live.data.FailureTolerance)}
              <Verdict isHealthy={live.data.Healthy} />
            </>
          )
        )
      }
    >
      <Loaded live={live}>{(state) => <ServerTable dc={dc} state={state} />}</Loaded>
      {live.data?.Healthy === false && <p className="padded muted small">{t.unhealthyMeans}</p>}
    </Card>
  );
}

/**
 * Lists the voters from the Raft configuration, which any server can return. Autopilot's last state would still show a
 * leader.
 */
function WithoutLeader({ dc }: { dc: string }) {
  const t = useText();
  const live = useLive<{ Servers: { Node: string; Address: string; Voter: boolean }[] | null }>(
    '/v1/operator/raft/configuration',
    { dc },
    5,
  );
  return (
    <Card title={t.servers} aside={<Verdict isHealthy={false} />}>
      <Loaded live={live}>
        {({ Servers }) => {
          const voters = (Servers ?? []).filter(({ Voter }) => Voter);
          const needed = (voters.length >> 1) + 1;
          return (
            <>
              <p className="padded name">{voters.length > 0 ? t.quorum(needed) : t.notBootstrapped}</p>
              {voters.length > 0 && (
                <Properties properties={Object.fromEntries(voters.map(({ Node, Address }) => [Address, Node]))} />
              )}
            </>
          );
        }}
      </Loaded>
    </Card>
  );
}
