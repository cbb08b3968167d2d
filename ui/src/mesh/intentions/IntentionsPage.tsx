import { ArrowRightLeft } from 'lucide-react';
import { useState } from 'react';
import { request } from '../../api/client';
import { Confirm } from '../../design/Confirm';
import { Empty } from '../../design/Empty';
import { SearchField } from '../../design/Filters';
import { type Column, Table } from '../../design/Table';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { useSearchParam } from '../../routing/location';
import { Decision } from '../Decision';
import { meshPath } from '../meshPath';
import { useText as useMeshText } from '../messages';
import { IntentionDialog } from './IntentionDialog';
import { endsOf, exactIntention, type Intention, nameOfIntention } from './intention';
import { useText } from './messages';

const blank: Intention = { SourceName: '', DestinationName: '', Action: 'allow' };

export function IntentionsPage({ dc }: { dc: string }) {
  const t = { ...useMeshText(), ...useText() };
  const live = useLive<Intention[]>('/v1/connect/intentions', { dc });
  const [search, setSearch] = useSearchParam('search');
  const [isCreating, setCreating] = useState(false);
  const columns: Column<Intention>[] = [
    {
      id: 'name',
      title: `${t.source} → ${t.destination}`,
      cell: (it) => <span className="name">{nameOfIntention(it)}</span>,
    },
    { id: 'decision', title: t.decision, width: 110, cell: (it) => <Decision action={it.Action || 'conditional'} /> },
    { id: 'description', title: t.description, only: 'desktop', cell: (it) => it.Description },
    { id: 'actions', title: t.actions, width: 150, cell: (it) => <RowActions dc={dc} intention={it} /> },
  ];
  const matches = (it: Intention) => nameOfIntention(it).includes(search);
  return (
    <>
      <div className="row">
        <SearchField label={t.search} value={search} onChange={setSearch} />
        <button type="button" className="button primary" onClick={() => setCreating(true)}>
          {t.create}
        </button>
      </div>
      <Loaded live={live}>
        {(all) => (
          <div className="card">
            {all.length === 0 ? (
              <Empty icon={ArrowRightLeft} title={t.empty}>
                {t.emptyAdvice}
              </Empty>
            ) : (
              <Table label={t.intentions} rows={all.filter(matches)} columns={columns} keyOf={nameOfIntention} />
            )}
          </div>
        )}
      </Loaded>
      {isCreating && <IntentionDialog dc={dc} title={t.create} initial={blank} onClose={() => setCreating(false)} />}
    </>
  );
}

function RowActions({ dc, intention }: { dc: string; intention: Intention }) {
  const t = useText();
  const [open, setOpen] = useState<'edit' | 'remove'>();
  const close = () => setOpen(undefined);
  const remove = () => request('DELETE', exactIntention, { query: { dc, ...endsOf(intention) } });
  const name = nameOfIntention(intention);
  const entry = meshPath(dc, 'entries', { kind: 'service-intentions', name: intention.DestinationName });
  if (!intention.Action || intention.SourcePeer || intention.SourceSamenessGroup)
    return (
      <Link className="button small" to={entry}>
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
      {open === 'remove' && (
        <Confirm title={t.removeTitle(name)} action={t.remove} isDestructive onConfirm={remove} onClose={close}>
          <p>{t.removeAdvice}</p>
        </Confirm>
      )}
    </div>
  );
}
