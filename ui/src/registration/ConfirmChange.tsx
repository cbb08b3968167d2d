import { type ComponentProps, useState } from 'react';
import { hasFailedAgent } from '../catalog/instances';
import { Confirm } from '../design/Confirm';
import { Copyable } from '../design/Copyable';
import { Dialog } from '../design/Dialog';
import { quote } from '../snippets/snippets';
import { isUnsupported, type Subject } from './changes';
import { useText } from './messages';

interface Props extends ComponentProps<typeof Confirm> {
  subject: Subject;
  /** The arguments of `consul` that make the same change, and where to run them if not on the node. */
  command: string[];
  advice?: string;
}

/** Confirms a registration change. If the change would go through a Consul agent, shows the CLI command instead. */
export function ConfirmChange({ subject, command, advice, onConfirm, children, ...dialog }: Props) {
  const t = useText();
  const [isManual, setManual] = useState(false);
  if (isManual)
    return (
      <Dialog isLight title={dialog.title} onClose={dialog.onClose}>
        <p>
          {t.consulAgent} {advice ?? t.runOn(subject.node.Node)}
        </p>
        <Copyable text={['consul', ...command].map(quote).join(' ')} />
      </Dialog>
    );

  const apply = () =>
    onConfirm().catch((error) => {
      setManual(isUnsupported(error));
      throw error;
    });
  return (
    <Confirm {...dialog} onConfirm={apply}>
      {children}
      {hasFailedAgent(subject.checks) && <p className="notice warning">{t.failedAgent(subject.node.Node)}</p>}
    </Confirm>
  );
}
