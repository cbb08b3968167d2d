import { useState } from 'react';
import { Card } from '../../design/Card';
import { Loaded } from '../../live/Loaded';
import { SaveEntry } from '../entries/SaveEntry';
import { filled, InstanceShares, Warnings } from './InstanceShares';
import { useText } from './messages';
import { type Branch, type Endpoint, shifted } from './shares';
import {
  editableSplitter,
  isPassedOn,
  listTargets,
  type Routing,
  type Split,
  type Splitter,
  storedSplitter,
  toTarget,
} from './splitter';
import { nameOfTarget, useEndpoints } from './useTargetHealth';

export function ShiftTraffic({ dc, routing }: { dc: string; routing: Routing }) {
  const targets = listTargets(routing);
  const live = useEndpoints(dc, targets);
  // Just after a subset was added, the previous response lacks its instances.
  const isComplete = targets.every((target) => live.data?.has(nameOfTarget(target)));
  return (
    <Loaded live={isComplete ? live : { error: live.error }}>
      {(endpoints) => <Editor dc={dc} routing={routing} endpoints={endpoints} />}
    </Loaded>
  );
}

function Editor({ dc, routing, endpoints }: { dc: string; routing: Routing; endpoints: Map<string, Endpoint[]> }) {
  const t = useText();
  const [draft, setDraft] = useState<{ base?: Splitter; edited: Splitter }>();
  const [isReviewing, setReviewing] = useState(false);
  const formatName = (split: Partial<Split>) => nameOfTarget(toTarget(routing, split));
  const findEndpoints = (split: Partial<Split>) => endpoints.get(formatName(split)) ?? [];
  const { base, edited } = draft ?? { base: storedSplitter(routing), edited: editableSplitter(routing, findEndpoints) };
  const branches = edited.Splits.map(
    (split): Branch => ({
      name: formatName(split),
      percent: split.Weight,
      endpoints: isPassedOn(routing, split)
        ? [{ id: t.passedOn(formatName(split)), node: '', weight: 1 }]
        : findEndpoints(split),
    }),
  );

  function shift(changed: number, percent: number) {
    const weights = shifted(
      edited.Splits.map(({ Weight }) => Weight),
      changed,
      percent,
    );
    const Splits = edited.Splits.map((split, at) => ({ ...split, Weight: weights[at] ?? 0 }));
    setDraft({ base, edited: { ...edited, Splits } });
  }
  if (branches.length < 2) return null;
  return (
    <div className="columns">
      <Card title={t.shares} aside={draft && t.unsaved}>
        <ul className="items">
          {branches.map((branch, at) => (
            <Slider key={branch.name} branch={branch} onChange={(percent) => shift(at, percent)} />
          ))}
          <li className="stack tight">
            <Warnings branches={branches} />
            <div className="row">
              <button type="button" className="button primary" disabled={!draft} onClick={() => setReviewing(true)}>
                {t.review}
              </button>
              <button type="button" className="button" disabled={!draft} onClick={() => setDraft(undefined)}>
                {t.reset}
              </button>
            </div>
          </li>
        </ul>
      </Card>
      <Card title={t.instanceShares} aside={t.ofSplitter}>
        <InstanceShares branches={branches} />
      </Card>
      {isReviewing && (
        <SaveEntry
          dc={dc}
          before={base ?? null}
          after={edited}
          onSaved={() => setDraft(undefined)}
          onClose={() => setReviewing(false)}
        >
          <Card title={t.afterSaving}>
            <InstanceShares branches={branches} />
          </Card>
          <Warnings branches={branches} />
        </SaveEntry>
      )}
    </div>
  );
}

function Slider({ branch: { name, percent }, onChange }: { branch: Branch; onChange: (percent: number) => void }) {
  return (
    <li className="mesh-share">
      <span className="name">{name}</span>
      <input
        type="range"
        aria-label={useText().share(name)}
        value={percent}
        style={filled(percent)}
        onChange={(event) => onChange(event.target.valueAsNumber)}
      />
      <strong>{percent}%</strong>
    </li>
  );
}
