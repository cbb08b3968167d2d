import { useState } from 'react';
import { Card } from '../../design/Card';
import type { ConfigEntry } from '../entries/entry';
import { SaveEntry } from '../entries/SaveEntry';
import { useText } from './messages';
import { shifted } from './shares';
import { type ChainTarget, useTargetHealth } from './useTargetHealth';

export interface Resolver extends ConfigEntry {
  DefaultSubset?: string;
  Subsets?: Record<string, ChainTarget['Subset']>;
}

export interface Splitter extends ConfigEntry {
  Name: string;
  Splits: { Weight: number; Service?: string; ServiceSubset?: string }[];
}

/** A splitter without an index is not stored yet. */
export function ShiftTraffic({ dc, splitter, resolvers }: { dc: string; splitter: Splitter; resolvers: Resolver[] }) {
  const t = useText();
  const [draft, setDraft] = useState<{ base: Splitter; edited: Splitter }>();
  const [isReviewing, setReviewing] = useState(false);
  const { base, edited } = draft ?? { base: splitter, edited: splitter };

  function shift(changed: number, percent: number) {
    const weights = shifted(
      edited.Splits.map(({ Weight }) => Weight),
      changed,
      percent,
    );
    const Splits = edited.Splits.map((split, at) => ({ ...split, Weight: weights[at] ?? 0 }));
    setDraft({ base, edited: { ...edited, Splits } });
  }
  const warnings = subsetsInUse(edited, resolvers).map((target) => (
    <NoneHealthy key={nameOf(target)} dc={dc} target={target} />
  ));
  return (
    <Card title={t.shares}>
      <div className="padded stack">
        {edited.Splits.map(({ Weight, Service = base.Name, ServiceSubset }, at) => {
          const name = nameOf({ Service, ServiceSubset });
          return <Share key={name} name={name} percent={Weight} onChange={(percent) => shift(at, percent)} />;
        })}
        {warnings}
        <div>
          <button type="button" className="button primary" disabled={!draft} onClick={() => setReviewing(true)}>
            {t.review}
          </button>
        </div>
      </div>
      {isReviewing && (
        <SaveEntry
          dc={dc}
          before={base.ModifyIndex ? base : null}
          after={edited}
          onSaved={() => setDraft(undefined)}
          onClose={() => setReviewing(false)}
        >
          {warnings}
        </SaveEntry>
      )}
    </Card>
  );
}

const nameOf = ({ Service, ServiceSubset }: ChainTarget) => [ServiceSubset, Service].filter(Boolean).join('.');

function subsetsInUse({ Name, Splits }: Splitter, resolvers: Resolver[]): ChainTarget[] {
  return Splits.flatMap(({ Weight, Service = Name, ServiceSubset }) => {
    const resolver = resolvers.find((it) => it.Name === Service);
    const Subset = resolver?.Subsets?.[ServiceSubset ?? resolver.DefaultSubset ?? ''];
    return Weight > 0 && Subset ? { Service, ServiceSubset, Subset } : [];
  });
}

function NoneHealthy({ dc, target }: { dc: string; target: ChainTarget }) {
  const t = useText();
  const { instances, healthy } = useTargetHealth(dc, target);
  return (
    instances &&
    healthy === 0 && (
      <p className="notice warning" role="alert">
        {t.noneHealthy(nameOf(target))}
      </p>
    )
  );
}

function Share({ name, percent, onChange }: { name: string; percent: number; onChange: (percent: number) => void }) {
  return (
    <div className="mesh-share">
      <span className="name">{name}</span>
      <input
        type="range"
        aria-label={useText().share(name)}
        value={percent}
        onChange={(event) => onChange(event.target.valueAsNumber)}
      />
      <strong>{percent}%</strong>
    </div>
  );
}
