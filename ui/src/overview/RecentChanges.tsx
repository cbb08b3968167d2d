import { useState } from 'react';
import type { NodeDump } from '../catalog/types';
import { Card } from '../design/Card';
import { Items } from '../design/Items';
import { CheckSubject } from '../health/CheckSubject';
import { StateBadge } from '../health/StateBadge';
import { formatTime } from '../i18n/format';
import { type Change, changesBetween, entriesOf } from './changes';
import { useText } from './messages';

const shownFirst = 5;
const keptMax = 200;

/** `seenAt` is absent for a write from before the page was opened: the catalog keeps the order of writes, but no times. */
type Seen = Change & { seenAt?: number };

export function RecentChanges({ dc, nodes }: { dc: string; nodes: NodeDump[] }) {
  const t = useText();
  return (
    <Card title={t.changes}>
      <Items
        items={useChanges(nodes)}
        keyOf={({ key, seenAt }) => `${seenAt} ${key}`}
        first={shownFirst}
        empty={t.noChanges}
      >
        {(change) => (
          <div className="row">
            {change.kind === 'changed' ? (
              <StateBadge state={change.state} />
            ) : (
              <span className="badge">{t[change.kind]}</span>
            )}
            <CheckSubject dc={dc} check={change} />
            <span className="muted grow truncate">{change.ServiceID ? t.on(change.Node) : t.node}</span>
            <span className="muted small">{change.seenAt ? t.seenAt(formatTime(change.seenAt)) : t.earlier}</span>
          </div>
        )}
      </Items>
    </Card>
  );
}

function useChanges(nodes: NodeDump[]): Seen[] {
  const [known, setKnown] = useState(() => {
    const entries = entriesOf(nodes);
    const latest = entries.toSorted((a, b) => b.index - a.index).slice(0, shownFirst);
    return { nodes, entries, changes: latest.map((entry): Seen => ({ ...entry, kind: 'changed' })) };
  });
  if (known.nodes !== nodes) {
    const entries = entriesOf(nodes);
    const seen = changesBetween(known.entries, entries).map((change) => ({ ...change, seenAt: Date.now() }));
    setKnown({ nodes, entries, changes: [...seen, ...known.changes].slice(0, keptMax) });
  }
  return known.changes;
}
