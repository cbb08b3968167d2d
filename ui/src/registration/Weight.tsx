import { Scale } from 'lucide-react';
import { useState } from 'react';
import { TextField } from '../design/Fields';
import { toast } from '../design/Toasts';
import { ConfirmChange } from './ConfirmChange';
import { type Subject, setWeights } from './changes';
import { useText } from './messages';

const weightField = { required: true, type: 'number', max: 65535 };

export function Weight({ subject }: { subject: Required<Subject> }) {
  const t = useText();
  const [draft, setDraft] = useState<{ passing: string; warning: string }>();
  const { Passing = 1, Warning = 1 } = subject.service.Weights ?? {};
  const name = t.instanceOn(subject.service.ID, subject.node.Node);

  async function apply() {
    await setWeights(subject, { Passing: Number(draft?.passing), Warning: Number(draft?.warning) });
    toast(t.weightDone(name));
  }

  return (
    <>
      <button
        type="button"
        className="button"
        onClick={() => setDraft({ passing: `${Passing}`, warning: `${Warning}` })}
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
          onClose={() => setDraft(undefined)}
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
        </ConfirmChange>
      )}
    </>
  );
}
