import { useCallback, useState } from 'react';
import { Interruption } from '../../api/ApiError';
import { request } from '../../api/client';
import { useOverwriteGuard } from '../../conflicts/useOverwriteGuard';
import { Confirm } from '../../design/Confirm';
import { Dialog } from '../../design/Dialog';
import { ChoiceField, TextField } from '../../design/Fields';
import { Failed, Loading } from '../../live/Loaded';
import { refresh } from '../../live/queries';
import { useResponse } from '../../live/useResponse';
import { useText as useMeshText } from '../messages';
import { ServiceField } from '../ServiceField';
import { Affected } from './Affected';
import { exactIntention, formatIntention, getEnds, type Intention, readIntention } from './intention';
import { useText } from './messages';

interface Props {
  dc: string;
  title: string;
  /** The source and the destination are editable only if the initial source is empty. */
  initial: Intention;
  onClose: () => void;
}

/** A dialog for a given pair begins with the stored intention, so that it keeps the description. */
export function IntentionDialog(props: Props) {
  const { dc, title, initial, onClose } = props;
  const { source, destination } = getEnds(initial);
  const stored = useResponse(
    useCallback(async () => (source ? readIntention(dc, { source, destination }) : null), [dc, source, destination]),
  );
  if (!source || stored.data !== undefined) return <IntentionForm {...props} base={stored.data ?? null} />;
  return (
    <Dialog title={title} onClose={onClose}>
      {stored.error ? <Failed error={stored.error} /> : <Loading />}
    </Dialog>
  );
}

function IntentionForm({ dc, title, initial, base, onClose }: Props & { base: Intention | null }) {
  const t = { ...useMeshText(), ...useText() };
  const [draft, setDraft] = useState({ ...initial, Description: base?.Description });
  const guard = useOverwriteGuard();
  const field = (name: keyof Intention) => ({
    value: draft[name],
    onChange: (value: string) => setDraft({ ...draft, [name]: value }),
  });
  const end = { dc, required: true, pattern: '.*\\S.*', readOnly: initial.SourceName !== '' };
  const intention = end.readOnly
    ? draft
    : { ...draft, SourceName: draft.SourceName.trim(), DestinationName: draft.DestinationName.trim() };

  async function save() {
    const stored = await readIntention(dc, getEnds(intention));
    if (stored && !stored.Action) throw new Interruption(t.hasPermissions);
    guard.check({ base: formatIntention(base), theirs: formatIntention(stored), mine: formatIntention(intention) });
    const json = { Action: draft.Action, Description: draft.Description };
    await request('PUT', exactIntention, { query: { dc, ...getEnds(intention) }, json });
    refresh();
  }

  return (
    <Confirm title={title} action={t.save} isDestructive={draft.Action === 'deny'} onConfirm={save} onClose={onClose}>
      <ServiceField {...end} label={t.source} {...field('SourceName')} />
      <ServiceField {...end} label={t.destination} hint={t.wildcard} {...field('DestinationName')} />
      <ChoiceField
        label={t.decision}
        choices={['allow', 'deny']}
        names={{ allow: t.allow, deny: t.deny }}
        {...field('Action')}
      />
      <TextField label={t.description} {...field('Description')} />
      {draft.Action === 'deny' && <Affected dc={dc} intention={intention} />}
      {guard.notice}
    </Confirm>
  );
}
