import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { toast } from '../design/Toasts';
import { ConfirmChange } from './ConfirmChange';
import { deregisterInstance, type Subject } from './changes';
import { useText } from './messages';

export function Deregister({ subject, onDone }: { subject: Required<Subject>; onDone: () => void }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const name = t.instanceOn(subject.service.ID, subject.node.Node);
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
      {isOpen && (
        <ConfirmChange
          {...dialog}
          subject={subject}
          command={['services', 'deregister', `-id=${subject.service.ID}`]}
          action={t.deregister}
          isDestructive
          onConfirm={apply}
        >
          <p>{t.deregisterEffect}</p>
        </ConfirmChange>
      )}
    </>
  );
}
