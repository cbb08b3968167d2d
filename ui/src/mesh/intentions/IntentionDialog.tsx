import { useState } from 'react';
import { Interruption } from '../../api/ApiError';
import { request } from '../../api/client';
import { Confirm } from '../../design/Confirm';
import { ChoiceField, TextField } from '../../design/Fields';
import { refresh } from '../../live/queries';
import { useText as useMeshText } from '../messages';
import { ServiceField } from '../ServiceField';
import { Affected } from './Affected';
import { exactIntention, getEnds, type Intention } from './intention';
import { useText } from './messages';

interface Props {
  dc: string;
  title: string;
  /** The source and the destination are editable only if the initial source is empty. */
  initial: Intention;
  onClose: () => void;
}

export function IntentionDialog({ dc, title, initial, onClose }: Props) {
  const t = { ...useMeshText(), ...useText() };
  const [draft, setDraft] = useState(initial);
  const field = (name: keyof Intention) => ({
    value: draft[name],
    onChange: (value: string) => setDraft({ ...draft, [name]: value }),
  });
  const end = { dc, required: true, readOnly: initial.SourceName !== '' };

  async function save() {
    const query = { dc, ...getEnds(draft) };
    const stored = await request('GET', exactIntention, { query, accept: [404] });
    if (stored.ok && !(await stored.json()).Action) throw new Interruption(t.hasPermissions);
    await request('PUT', exactIntention, { query, json: { Action: draft.Action, Description: draft.Description } });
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
      {draft.Action === 'deny' && <Affected dc={dc} intention={draft} />}
    </Confirm>
  );
}
