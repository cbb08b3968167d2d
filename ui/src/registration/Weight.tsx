import { Scale } from 'lucide-react';
import { useState } from 'react';
import { Interruption } from '../api/ApiError';
import type { Service } from '../catalog/types';
import { formatVersion, useOverwriteGuard } from '../conflicts/useOverwriteGuard';
import { TextField } from '../design/Fields';
import { toast } from '../design/Toasts';
import { ConfirmChange } from './ConfirmChange';
import { readNode, type Subject, setWeights } from './changes';
import { useText } from './messages';

const weightField = { required: true, type: 'number', max: 65535 };

const formatWeights = ({ Weights }: Service) =>
  formatVersion({ Passing: Weights?.Passing ?? 1, Warning: Weights?.Warning ?? 1 });

export function Weight({ subject }: { subject: Required<Subject> }) {
  const t = useText();
  const [draft, setDraft] = useState<{ passing: string; warning: string; base: string | null }>();
  const guard = useOverwriteGuard();
  const { Passing = 1, Warning = 1 } = subject.service.Weights ?? {};
  const name = t.instanceOn(subject.service.ID, subject.node.Node);

  async function apply() {
    const weights = { Passing: Number(draft?.passing), Warning: Number(draft?.warning) };
    const node = await readNode(subject.dc, subject.node.Node);
    const service = node?.Services?.find(({ ID }) => ID === subject.service.ID);
    // A write to the catalog would register the instance again.
    if (!service) throw new Interruption(t.gone(name));
    guard.check({ base: draft?.base ?? null, theirs: formatWeights(service), mine: formatVersion(weights) });
    await setWeights({ ...subject, service }, weights);
    toast(t.weightDone(name));
  }

  return (
    <>
      <button
        type="button"
        className="button"
        onClick={() => setDraft({ passing: `${Passing}`, warning: `${Warning}`, base: formatWeights(subject.service) })}
      >
        <Scale />
        {t.weight}
      </button>
      {draft && (
        <ConfirmChange
          subject={subject}
          command={['reload']}
          advice={t.editWeights(subject.node.Node)}
          title={t.weightTitle(name)}
          action={t.weight}
          onConfirm={apply}
          onClose={() => {
            setDraft(undefined);
            guard.reset();
          }}
        >
          <p>{t.weightEffect}</p>
          <TextField
            {...weightField}
            min={1}
            label={t.whenPassing}
            value={draft.passing}
            onChange={(passing) => setDraft({ ...draft, passing })}
          />
          <TextField
            {...weightField}
            min={0}
            label={t.whenWarning}
            value={draft.warning}
            onChange={(warning) => setDraft({ ...draft, warning })}
          />
          {guard.notice}
        </ConfirmChange>
      )}
    </>
  );
}
