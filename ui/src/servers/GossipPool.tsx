import { settings } from '../api/settings';
import { Card } from '../design/Card';
import { Items } from '../design/Items';
import { Properties } from '../design/Properties';
import { StateBadge } from '../health/StateBadge';
import { formatNumber } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { useLacking } from '../live/useLacking';
import { useLive } from '../live/useLive';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';

const memberStatus = { alive: 1, failed: 4 };

/** Shows the LAN gossip pool as seen by the agent that serves the web UI. */
export function GossipPool({ dc }: { dc: string }) {
  const t = useText();
  // A suspicion lasts only a few seconds.
  const gossip = useLive<{ HealthScore: number; Suspects: { Name: string; Address: string }[] }>(
    '/v1/praetor/gossip',
    {},
    1,
  );
  const listed = useLive<{ Name: string; Addr: string; Status: number }[]>('/v1/agent/members', {}, 5);
  const members = listed.data;
  const isPartial = Boolean(useLacking(listed.needs, 'read').lacking?.length) || listed.isFiltered;
  const alive = members?.filter(({ Status }) => Status === memberStatus.alive);
  const failed = members?.filter(({ Status }) => Status === memberStatus.failed) ?? [];
  const doubtful = [
    ...(gossip.data?.Suspects ?? []).map(({ Name, Address }) => ({ Name, Address, hasFailed: false })),
    ...failed.map(({ Name, Addr }) => ({ Name, Address: Addr, hasFailed: true })),
  ];
  return (
    <Card title={t.gossip} aside={t.seenBy(settings.NodeName)}>
      <Loaded live={{ ...gossip, isFiltered: gossip.isFiltered || listed.isFiltered }}>
        {({ HealthScore }) => (
          <>
            <Properties
              properties={{
                [t.alive]: alive && (isPartial ? t.visible(alive.length) : formatNumber(alive.length)),
                [t.probes]: HealthScore ? t.probesLate(HealthScore) : t.probesInTime,
              }}
            />
            <Items
              items={doubtful}
              getKey={({ Name, hasFailed }) => `${hasFailed} ${Name}`}
              first={6}
              empty={t.noSuspects}
            >
              {({ Name, Address, hasFailed }) => (
                <div className="row">
                  <StateBadge state={hasFailed ? 'critical' : 'warning'} label={hasFailed ? t.failed : t.suspected} />
                  <Link className="name" to={paths.node(dc, Name)}>
                    {Name}
                  </Link>
                  <code className="muted">{Address}</code>
                </div>
              )}
            </Items>
          </>
        )}
      </Loaded>
    </Card>
  );
}
