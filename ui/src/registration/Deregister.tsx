import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { Confirm } from '../design/Confirm';
import { toast } from '../design/Toasts';
import { deregisterInstance, ownerOf, type Subject } from './changes';
import { useText } from './messages';
import { OtherAgentDialog } from './OtherAgentDialog';

export function Deregister({ subject, onDone }: { subject: Required<Subject>; onDone: () => void }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const name = t.instanceOn(subject.serviceId, subject.node.Node);
  const dialog = { title: t.deregisterTitle(name), onClose: () => setOpen(false) };

  async function apply() {
    await deregisterInstance(subject);
    toast(t.deregisterDone(name));
    onDone();
  }

  return (
    <>
      <button type="button" className="button danger" onClick={() => setOpen(true)}>
        <Trash2 />
        {t.deregister}
      </button>
      {isOpen &&
        (ownerOf(subject) === 'otherAgent' ? (
          <OtherAgentDialog
            {...dialog}
            node={subject.node}
            command={['services', 'deregister', `-id=${subject.serviceId}`]}
          />
        ) : (
          <Confirm {...dialog} action={t.deregister} isDestructive onConfirm={apply}>
            <p>{t.deregisterEffect}</p>
          </Confirm>
        ))}
    </>
  );
}
