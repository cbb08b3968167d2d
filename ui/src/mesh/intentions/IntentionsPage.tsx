import { ArrowRightLeft } from 'lucide-react';
import { type ComponentProps, useState } from 'react';
import { request } from '../../api/client';
import { matches } from '../../catalog/search';
import { useOverwriteGuard } from '../../conflicts/useOverwriteGuard';
import { Confirm } from '../../design/Confirm';
import { Empty } from '../../design/Empty';
import { NoMatch, SearchField } from '../../design/Filters';
import { type Column, Table } from '../../design/Table';
import { formatDate, formatNumber } from '../../i18n/format';
import { Loaded } from '../../live/Loaded';
import { UnlessHidden } from '../../live/UnlessHidden';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { useSearchParam } from '../../routing/location';
import { Decision } from '../Decision';
import { useText as useMeshText } from '../messages';
import { type Hits, useTopology } from '../useTopology';
import { Affected } from './Affected';
import { IntentionDialog } from './IntentionDialog';
import {
  buildEntryPath,
  exactIntention,
  formatIntention,
  getEnds,
  type Intention,
  isLocal,
  nameOfIntention,
  readIntention,
} from './intention';
import { Matrix } from './Matrix';
import { useText } from './messages';
import { countHits } from './usage';

const blank: Intention = { SourceName: '', DestinationName: '', Action: 'allow' };

export function IntentionsPage({ dc }: { dc: string }) {
  const t = { ...useMeshText(), ...useText() };
  const live = useLive<Intention[]>('/v1/connect/intentions', { dc });
  const [search, setSearch] = useSearchParam('search');
  const [isCreating, setCreating] = useState(false);
  const [view, setView] = useSearchParam('view');
  const edges = useTopology(dc).data?.Edges ?? [];
  const View = view === 'matrix' ? Matrix : IntentionList;
  return (
    <>
      <div className="row">
        <SearchField label={t.search} value={search} onChange={setSearch} />
        <button type="button" className="button" onClick={() => setView(View === IntentionList ? 'matrix' : '')}>
          {View === IntentionList ? t.showMatrix : t.showList}
        </button>
        <button type="button" className="button primary" onClick={() => setCreating(true)}>
          {t.create}
        </button>
      </div>
      <Loaded live={live}>
        {(all) => (
          <div className="card">
            {all.length === 0 && View === IntentionList ? (
              <UnlessHidden>
                <Empty icon={ArrowRightLeft} title={t.empty}>
                  {t.emptyAdvice}
                </Empty>
              </UnlessHidden>
            ) : (
              <View dc={dc} intentions={all} edges={edges} search={search} />
            )}
          </div>
        )}
      </Loaded>
      {isCreating && <IntentionDialog dc={dc} title={t.create} initial={blank} onClose={() => setCreating(false)} />}
    </>
  );
}

export function IntentionList({ dc, intentions, edges, search }: ComponentProps<typeof Matrix>) {
  const t = { ...useMeshText(), ...useText() };
  const hits = (format: (hits: Hits) => string) => (intention: Intention) => {
    const found = countHits(intention, edges);
    return found && format(found);
  };
  const columns: Column<Intention>[] = [
    {
      id: 'name',
      title: `${t.source} → ${t.destination}`,
      cell: (it) => <span className="name">{nameOfIntention(it)}</span>,
    },
    { id: 'decision', title: t.decision, width: 110, cell: (it) => <Decision action={it.Action || 'conditional'} /> },
    { id: 'hits', title: t.hits, width: 110, only: 'wide', cell: hits((it) => formatNumber(it.Count)) },
    { id: 'last', title: t.lastUse, width: 160, only: 'desktop', cell: hits((it) => formatDate(it.Last)) },
    { id: 'description', title: t.description, only: 'desktop', cell: (it) => it.Description },
    { id: 'actions', title: t.actions, width: 150, cell: (it) => <RowActions dc={dc} intention={it} /> },
  ];
  const rows = intentions.filter((it) => matches(search, [nameOfIntention(it)]));
  if (rows.length === 0 && search) return <NoMatch />;
  return <Table label={t.intentions} rows={rows} columns={columns} getKey={nameOfIntention} />;
}

function RowActions({ dc, intention }: { dc: string; intention: Intention }) {
  const t = useText();
  const [open, setOpen] = useState<'edit' | 'remove'>();
  const close = () => setOpen(undefined);
  const name = nameOfIntention(intention);
  if (!intention.Action || !isLocal(intention))
    return (
      <Link className="button small" to={buildEntryPath(dc, intention)}>
        {t.edit}
      </Link>
    );
  return (
    <div className="row">
      {(['edit', 'remove'] as const).map((action) => (
        <button key={action} type="button" className="button small" onClick={() => setOpen(action)}>
          {t[action]}
        </button>
      ))}
      {open === 'edit' && <IntentionDialog dc={dc} title={name} initial={intention} onClose={close} />}
      {open === 'remove' && <RemoveDialog dc={dc} intention={intention} onClose={close} />}
    </div>
  );
}

function RemoveDialog({ dc, intention, onClose }: { dc: string; intention: Intention; onClose: () => void }) {
  const t = useText();
  const [seen] = useState(intention);
  const guard = useOverwriteGuard();
  async function remove() {
    guard.check({
      base: formatIntention(seen),
      theirs: formatIntention(await readIntention(dc, getEnds(seen))),
      mine: null,
    });
    await request('DELETE', exactIntention, { query: { dc, ...getEnds(seen) } });
  }
  return (
    <Confirm
      title={t.removeTitle(nameOfIntention(seen))}
      action={t.remove}
      isDestructive
      onConfirm={remove}
      onClose={onClose}
    >
      <p>{t.removeAdvice}</p>
      {seen.Action === 'allow' && <Affected dc={dc} intention={seen} />}
      {guard.notice}
    </Confirm>
  );
}
