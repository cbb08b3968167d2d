import type { ReactNode } from 'react';
import type { Query } from '../../api/url';
import { Card } from '../../design/Card';
import { Items } from '../../design/Items';
import { formatNumber } from '../../i18n/format';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { paths } from '../../routing/paths';
import type { Kind } from '../kinds';
import { useText } from '../messages';

interface Props<T> {
  dc: string;
  kind: Kind<T>;
  /** Selects the objects that refer to the one on the page. */
  query: Query;
  title: string;
  action?: ReactNode;
  formatDetail?: (object: T) => string;
}

export function Related<T>({ dc, kind, query, title, action, formatDetail = kind.getId }: Props<T>) {
  const t = useText();
  const live = useLive<T[]>(`/v1/acl/${kind.many}`, { dc, ...query, stale: false }, 10);
  return (
    <Card title={title} aside={action || (live.data && formatNumber(live.data.length))}>
      <Loaded live={live.data === null ? { data: [] } : live}>
        {(objects) => (
          <Items items={objects} getKey={kind.getId} first={5} empty={t.none}>
            {(it) => (
              <>
                <Link className="name" to={paths.aclObject(dc, kind.many, kind.getId(it))}>
                  {kind.getName(it)}
                </Link>
                <p className="muted mono">{formatDetail(it)}</p>
              </>
            )}
          </Items>
        )}
      </Loaded>
    </Card>
  );
}
