import { Crown } from 'lucide-react';
import { type Column, Table } from '../design/Table';
import { StateBadge } from '../health/StateBadge';
import { compareNames, formatNumber } from '../i18n/format';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { type Autopilot, findLeader, listServers, type Server } from './autopilot';
import { useText } from './messages';

export function LeaderBadge() {
  return (
    <span className="badge accent">
      <Crown />
      {useText().leader}
    </span>
  );
}

export function Verdict({ isHealthy }: { isHealthy: boolean }) {
  const t = useText();
  return <StateBadge state={isHealthy ? 'passing' : 'critical'} label={isHealthy ? t.healthy : t.unhealthy} />;
}

export function ServerTable({ dc, state }: { dc: string; state: Autopilot }) {
  const t = useText();
  const leader = findLeader(state);
  const rows = listServers(state).sort((a, b) => compareNames(a.Name, b.Name));
  // The servers are asked at slightly different times, so a follower can seem to be ahead.
  const formatLag = (server: Server) => formatNumber(Math.max(0, (leader?.LastIndex ?? 0) - server.LastIndex));
  // Go writes up to nine decimals, and a negative duration for a server that has not been heard from.
  const formatLastContact = ({ LastContact, Healthy }: Server) => {
    // A failed leader keeps the last contact that it has reported about itself.
    if (!Healthy && LastContact === '0s') return '–';
    return LastContact.startsWith('-') ? t.never : LastContact.replace(/\.\d+/, '');
  };
  const columns: Column<Server>[] = [
    {
      id: 'name',
      title: t.server,
      cell: ({ Name }) => (
        <Link className="name" title={Name} to={paths.node(dc, Name)}>
          {Name}
        </Link>
      ),
    },
    { id: 'health', title: t.autopilot, width: 120, cell: ({ Healthy }) => <Verdict isHealthy={Healthy} /> },
    {
      id: 'role',
      title: t.role,
      width: 104,
      cell: ({ Status }) => (Status === 'leader' ? <LeaderBadge /> : t[Status]),
    },
    {
      id: 'address',
      title: t.address,
      only: 'desktop',
      width: 176,
      cell: ({ Address }) => <code title={Address}>{Address}</code>,
    },
    { id: 'term', title: t.term, only: 'wide', width: 64, cell: ({ LastTerm }) => LastTerm },
    { id: 'index', title: t.index, only: 'desktop', width: 110, cell: ({ LastIndex }) => formatNumber(LastIndex) },
    {
      id: 'lag',
      title: t.lag,
      only: 'desktop',
      width: 110,
      cell: (server) => (server === leader ? '–' : formatLag(server)),
    },
    {
      id: 'contact',
      title: t.lastContact,
      only: 'wide',
      width: 110,
      cell: (server) => (server === leader ? '–' : formatLastContact(server)),
    },
  ];
  return <Table label={t.servers} rows={rows} columns={columns} getKey={({ ID }) => ID} />;
}
