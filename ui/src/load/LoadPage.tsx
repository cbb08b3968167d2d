import './load.css';
import { token } from '../api/token';
import { Page } from '../design/Page';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useStore } from '../state/store';
import { Charts } from './Charts';
import { LiveLog } from './LiveLog';
import { useText } from './messages';

const tabs = ['leader', 'agent', 'log'] as const;

export default function LoadPage({ dc, segment }: { dc: string; segment: string }) {
  const t = useText();
  const secret = useStore(token);
  const shown = tabs.find((tab) => tab === segment) ?? 'leader';
  return (
    <Page title={t.title}>
      <nav className="tabs" aria-label={t.title}>
        {tabs.map((tab) => (
          <Link key={tab} to={`${paths.section(dc, 'load')}/${tab}`} aria-current={tab === shown ? 'page' : undefined}>
            {t[tab]}
          </Link>
        ))}
      </nav>
      {shown === 'log' ? <LiveLog key={secret} /> : <Charts dc={dc} whose={shown} />}
    </Page>
  );
}
