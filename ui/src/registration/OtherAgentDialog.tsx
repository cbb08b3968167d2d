import { ExternalLink } from 'lucide-react';
import { settings } from '../api/settings';
import type { CatalogNode } from '../catalog/types';
import { Copyable } from '../design/Copyable';
import { Dialog } from '../design/Dialog';
import { formatAddress } from '../i18n/format';
import { quote } from '../question/snippets';
import { useText } from './messages';

interface Props {
  title: string;
  node: CatalogNode;
  command: string[];
  onClose: () => void;
}

/** Says how to make a change that only the agent of another node can make. */
export function OtherAgentDialog({ title, node, command, onClose }: Props) {
  const t = useText();
  const host = formatAddress(node.Address, Number(location.port));
  const page = location.pathname.slice(settings.ProxyPrefix.length) + location.search;
  return (
    <Dialog isLight title={title} onClose={onClose}>
      <p>{t.otherAgent(node.Node)}</p>
      <Copyable text={['praetor', ...command].map(quote).join(' ')} />
      <p className="muted">{t.otherConsole}</p>
      <a className="button" href={`${location.protocol}//${host}${page}`} target="_blank" rel="noreferrer">
        <ExternalLink />
        {t.openOn(host)}
      </a>
    </Dialog>
  );
}
