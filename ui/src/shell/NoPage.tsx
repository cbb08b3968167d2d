import { SearchX } from 'lucide-react';
import { Empty } from '../design/Empty';
import { Page } from '../design/Page';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { useText } from './messages';

/** Shown for a URL that matches no route. */
export function NoPage({ dc }: { dc: string }) {
  const t = useText();
  return (
    <Page title={t.notFound}>
      <Empty icon={SearchX} title={t.notFoundAdvice}>
        <Link className="button" to={paths.section(dc, 'overview')}>
          {t.toOverview}
        </Link>
      </Empty>
    </Page>
  );
}
