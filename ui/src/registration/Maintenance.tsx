import { Wrench } from 'lucide-react';
import { useState } from 'react';
import { toast } from '../design/Toasts';
import { maintenanceCheckId } from '../health/health';
import { ConfirmChange } from './ConfirmChange';
import { type Subject, setMaintenance } from './changes';
import { useText } from './messages';

type Change = 'start' | 'end';

export function Maintenance({ subject, instances }: { subject: Subject; instances: number }) {
  const t = useText();
  const offered = subject.checks.some((check) => check.CheckID === maintenanceCheckId(subject.service?.ID))
    ? 'end'
    : 'start';
  // Captured when the dialog opens, so that a live update cannot reverse the action that the user is confirming.
  const [asked, setAsked] = useState<Change>();
  return (
    <>
      <button type="button" className="button" onClick={() => setAsked(offered)}>
        <Wrench />
        {t[offered]}
      </button>
      {asked && (
        <MaintenanceDialog subject={subject} instances={instances} change={asked} onClose={() => setAsked(undefined)} />
      )}
    </>
  );
}

function MaintenanceDialog({
  subject,
  instances,
  change,
  onClose,
}: {
  subject: Subject;
  instances: number;
  change: Change;
  onClose: () => void;
}) {
  const t = useText();
  const [reason, setReason] = useState('');
  const { node, service } = subject;
  const name = service ? t.instanceOn(service.ID, node.Node) : node.Node;
  const title = t[`${change}Title`](name);
  const isStart = change === 'start';
  const command = ['maint', isStart ? '-enable' : '-disable', ...(service ? [`-service=${service.ID}`] : [])];

  async function apply() {
    await setMaintenance(subject, isStart, reason);
    toast(t[`${change}Done`](name));
  }

  return (
    <ConfirmChange
      subject={subject}
      command={command}
      title={title}
      action={t[change]}
      onConfirm={apply}
      onClose={onClose}
    >
      <p>{t[`${change}Effect`](instances)}</p>
      {isStart && (
        <label className="field">
          {t.reason}
          <input value={reason} maxLength={500} onChange={(event) => setReason(event.target.value)} />
        </label>
      )}
    </ConfirmChange>
  );
}
