import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { toast } from '../design/Toasts';
import { navigate } from '../routing/location';
import { paths } from '../routing/paths';
import { positional } from '../snippets/snippets';
import { ConfirmChange } from './ConfirmChange';
import { removeNode, type Subject } from './changes';
import { useText } from './messages';

export function RemoveNode({ subject, instances }: { subject: Subject; instances: number }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const name = subject.node.Node;

  async function apply() {
    await removeNode(subject);
    toast(t.removeDone(name));
    navigate(paths.section(subject.dc, 'nodes'));
  }

  return (
    <>
      <button type="button" className="button danger" onClick={() => setOpen(true)}>
        <Trash2 />
        {t.remove}
      </button>
      {isOpen && (
        <ConfirmChange
          subject={subject}
          command={['force-leave', ...positional(name)]}
          advice={t.runIn(subject.dc)}
          title={t.removeTitle(name)}
          action={t.remove}
          isDestructive
          onConfirm={apply}
          onClose={() => setOpen(false)}
        >
          <p>{t.removeEffect(instances)}</p>
        </ConfirmChange>
      )}
    </>
  );
}
