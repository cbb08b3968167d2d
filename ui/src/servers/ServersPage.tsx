import { settings } from '../api/settings';
import { path } from '../api/url';
import { dnsQuery } from '../catalog/dns';
import { serversService } from '../catalog/instances';
import { RoundTripMap } from '../coordinates/RoundTripMap';
import { Card } from '../design/Card';
import { Page } from '../design/Page';
import { useLeader } from '../live/Connection';
import { LostServers } from '../overview/Damage';
import { Snapshots } from '../snapshots/Snapshots';
import { findLeader, listServers, useAutopilot } from './autopilot';
import { GossipPool } from './GossipPool';
import { useText } from './messages';
import { RaftPeers } from './RaftPeers';

export function ServersPage({ dc }: { dc: string }) {
  const t = useText();
  const state = useAutopilot(dc).data;
  const leader = useLeader(dc).data && state && findLeader(state);
  return (
    <Page
      title={t.servers}
      summary={leader ? t.leads(leader.Name, dc, leader.LastTerm) : dc}
      question={{ http: path`/v1/operator/autopilot/state?dc=${dc}`, dns: dnsQuery(dc, 'service', serversService) }}
    >
      <LostServers dc={dc} />
      <RaftPeers dc={dc} />
      <div className="columns">
        <RoundTripMap dc={dc} serverNames={state ? listServers(state).map(({ Name }) => Name) : undefined} />
        <div className="stack">
          {dc === settings.LocalDatacenter ? (
            <GossipPool dc={dc} />
          ) : (
            <Card title={t.gossip}>
              <p className="padded muted">{t.otherPool(dc)}</p>
            </Card>
          )}
          <Snapshots dc={dc} />
        </div>
      </div>
    </Page>
  );
}
