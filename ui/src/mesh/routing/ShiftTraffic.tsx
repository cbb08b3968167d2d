import { useState } from 'react';
import { Card } from '../../design/Card';
import type { ConfigEntry } from '../entries/entry';
import { SaveEntry } from '../entries/SaveEntry';
import { useText } from './messages';
import { shifted } from './shares';

export interface Splitter extends ConfigEntry {
  Splits: { Weight: number; Service?: string; ServiceSubset?: string }[];
}

/** A splitter without an index is not stored yet. */
export function ShiftTraffic({ dc, splitter }: { dc: string; splitter: Splitter }) {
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
  return (
    <Card title={t.shares}>
      <div className="padded stack">
        {edited.Splits.map(({ Weight, Service = base.Name, ServiceSubset }, at) => {
          const name = [ServiceSubset, Service].filter(Boolean).join('.');
          return <Share key={name} name={name} percent={Weight} onChange={(percent) => shift(at, percent)} />;
        })}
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
        />
      )}
    </Card>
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
