import { settings } from '../api/settings';
import { DatacenterPicker } from '../datacenters/DatacenterPicker';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import logo from './logo.svg';
import { useText } from './messages';
import { groups, sections } from './sections';

/** On a phone the sections are one row, wider than the screen. */
function reveal(link: HTMLElement | null) {
  link?.closest('nav')?.scrollTo({ left: link.offsetLeft - (innerWidth - link.offsetWidth) / 2 });
}

export function Sidebar({ dc, section }: { dc: string; section: string }) {
  const t = useText();
  return (
    <aside className="sidebar">
      <Link className="brand" to={paths.section(dc, 'overview')}>
        <img src={logo} alt="" width={26} height={26} />
        Praetor
      </Link>
      <DatacenterPicker dc={dc} section={section} />
      <nav aria-label={t.navigation}>
        {groups.map((group) => (
          <div key={group}>
            {group !== 'start' && <p className="wide-only">{t[group]}</p>}
            {sections
              .filter((it) => it.group === group)
              .map(({ id, icon: Icon }) => (
                <Link
                  key={id}
                  ref={id === section ? reveal : undefined}
                  to={paths.section(dc, id)}
                  aria-current={id === section ? 'page' : undefined}
                >
                  <Icon />
                  {t[id]}
                </Link>
              ))}
          </div>
        ))}
      </nav>
      <p className="muted small wide-only">
        {t.servedBy(settings.NodeName)}
        <br />
        Praetor {settings.Version}
      </p>
    </aside>
  );
}
