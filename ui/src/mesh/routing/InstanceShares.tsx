import type { CSSProperties } from 'react';
import { distinct } from '../../catalog/search';
import { Items } from '../../design/Items';
import { formatNumber } from '../../i18n/format';
import { useText } from './messages';
import { type Branch, instanceShares, keyOfEndpoint } from './shares';

/** Sets how much of a slider or bar is filled. */
export const filled = (percent: number) => ({ '--share': `${percent}%` }) as CSSProperties;

/** What each instance really receives. Overlaps come first, then the instances of the smallest destination. */
export function InstanceShares({ branches }: { branches: Branch[] }) {
  const t = useText();
  const shares = instanceShares(branches).sort(
    (a, b) => Number(b.branches.length > 1) - Number(a.branches.length > 1) || computeRank(a) - computeRank(b),
  );
  // A canary is the smallest destination, and must not disappear behind a hundred other instances.
  function computeRank({ branches: names }: { branches: string[] }) {
    return branches.find(({ name }) => name === names[0])?.endpoints.length ?? Number.MAX_SAFE_INTEGER;
  }
  return (
    <Items items={shares} getKey={keyOfEndpoint} first={6} empty={t.noInstance}>
      {({ id, node, percent, branches: names }) => (
        <div className="mesh-share">
          <span>
            <span className="name">{id}</span>{' '}
            <span className="muted small">{[node, ...names].filter(Boolean).join(' · ')}</span>
          </span>
          <i style={filled(percent)} />
          <strong>{percent > 0 && percent < 0.1 ? '<0.1' : formatNumber(percent)}%</strong>
        </div>
      )}
    </Items>
  );
}

export function Warnings({ branches }: { branches: Branch[] }) {
  const t = useText();
  const shared = instanceShares(branches).filter((it) => it.branches.length > 1);
  const texts = branches
    .filter((it) => it.percent > 0 && it.endpoints.length === 0)
    .map(({ name }) => t.noneHealthy(name));
  const [first] = shared;
  if (first)
    texts.push(t.overlap(distinct(shared.flatMap((it) => it.branches)), first.id, `${formatNumber(first.percent)}%`));
  return texts.map((text) => (
    <p key={text} className="notice warning" role="alert">
      {text}
    </p>
  ));
}
