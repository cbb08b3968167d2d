import { SearchX } from 'lucide-react';
import { Empty } from '../design/Empty';
import { Page } from '../design/Page';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';
import { sections } from './sections';

/** For an address without a route: a section that the server has and the console does not, or a wrong address. */
export function NoPage({ dc, section }: { dc: string; section: string }) {
  const t = useText();
  const known = sections.find(({ id }) => id === section);
  return (
    <Page title={known ? t[known.id] : t.notFound}>
      <Empty icon={known?.icon ?? SearchX} title={known ? t.apiOnly : t.notFoundAdvice}>
        {known && <p>{t.apiOnlyAdvice}</p>}
        <Link className="button" to={paths.section(dc, 'overview')}>
          {t.toOverview}
        </Link>
      </Empty>
    </Page>
  );
}
