import { Plus, ShieldCheck } from 'lucide-react';
import { type ReactNode, use, useMemo } from 'react';
import { path } from '../../api/url';
import { matches } from '../../catalog/search';
import { Empty } from '../../design/Empty';
import { NoMatch, SearchField } from '../../design/Filters';
import { Page } from '../../design/Page';
import { type Column, Table } from '../../design/Table';
import { compareNames } from '../../i18n/format';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { useSearchParam } from '../../routing/location';
import { paths } from '../../routing/paths';
import type { Kind } from '../kinds';
import { useText } from '../messages';
import type { AclObject } from '../types';
import { MayWrite } from './mayWrite';

interface Props<T> {
  dc: string;
  kind: Kind<T>;
  /** The columns after the name. */
  columns: Column<T>[];
  /** The searchable texts besides the ID, the name and the description. */
  listTexts: (object: T) => string[];
  filters?: ReactNode;
  isShown?: (object: T) => boolean;
}

const tabs = ['tokens', 'policies', 'roles', 'auth-methods'] as const;

export function ListPage<T extends AclObject>({ dc, kind, columns, listTexts, filters, isShown }: Props<T>) {
  const t = useText();
  const live = useLive<T[]>(`/v1/acl/${kind.many}`, { dc });
  const [search, setSearch] = useSearchParam('filter');
  const name = useMemo(() => nameColumn(dc, kind, t[kind.one]), [dc, kind, t]);
  // The table sorts on every keystroke, which is fast if the rows are already sorted.
  const all = useMemo(() => (live.data ?? []).toSorted(name.compare), [live.data, name]);
  const shown = all.filter(
    (it) =>
      isShown?.(it) !== false &&
      matches(search, [kind.getId(it), kind.getName(it), it.Description ?? '', ...listTexts(it)]),
  );
  const empty = <Empty icon={ShieldCheck} title={t.noneYet(t[kind.many])} />;
  return (
    <Page
      title={t[kind.many]}
      summary={t[`${kind.one}-purpose`]}
      actions={
        use(MayWrite) && (
          <Link className="button primary" to={paths.aclCreate(dc, kind.many)}>
            <Plus />
            {t.new(t[kind.one])}
          </Link>
        )
      }
      question={{ http: path`/v1/acl/${kind.many}?dc=${dc}` }}
    >
      <nav className="tabs" aria-label={t.accessControl}>
        {tabs.map((tab) => (
          <Link key={tab} to={paths.aclList(dc, tab)} aria-current={tab === kind.many ? 'page' : undefined}>
            {t[tab]}
          </Link>
        ))}
      </nav>
      <Loaded live={live} missing={empty}>
        {() =>
          all.length === 0 ? (
            empty
          ) : (
            <>
              <div className="row">
                <SearchField label={t.search(t[kind.many])} value={search} onChange={setSearch} />
                {filters}
                <span className="muted small">{t.shown(shown.length, all.length)}</span>
              </div>
              <div className="card">
                {shown.length === 0 ? (
                  <NoMatch />
                ) : (
                  <Table
                    label={t[kind.many]}
                    rows={shown}
                    columns={[name, ...columns]}
                    getKey={kind.getId}
                    sortedBy="name"
                  />
                )}
              </div>
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

function nameColumn<T>(dc: string, { many, getId, getName }: Kind<T>, title: string): Column<T> {
  return {
    id: 'name',
    title,
    compare: (a, b) => compareNames(getName(a), getName(b)),
    cell: (it) => (
      <Link className="name" title={getName(it)} to={paths.aclObject(dc, many, getId(it))}>
        {getName(it)}
      </Link>
    ),
  };
}
