import { useState } from 'react';
import { settings } from '../api/settings';
import { Card } from '../design/Card';
import { SearchField } from '../design/Filters';
import { ActionError } from '../live/ActionError';
import { useSearchParam } from '../routing/location';
import { useText } from './messages';
import { type LogLine, useLog } from './useLog';

const levels = ['error', 'warn', 'info', 'debug', 'trace'];
const tones: Record<string, string> = { ERROR: 'critical', WARN: 'warning' };

const chooseTone = (line: string) => tones[/\[([A-Z]+)\]/.exec(line)?.[1] ?? ''];

export function LiveLog() {
  const t = useText();
  const [level, setLevel] = useSearchParam('level');
  const [search, setSearch] = useSearchParam('search');
  const [paused, setPaused] = useState<LogLine[]>();
  const live = useLog(level || 'info');
  const lines = (paused ?? live.data ?? []).filter(({ text }) => text.toLowerCase().includes(search.toLowerCase()));
  return (
    <>
      <div className="row">
        <SearchField label={t.search} value={search} onChange={setSearch} />
        <select aria-label={t.level} value={level || 'info'} onChange={(event) => setLevel(event.target.value)}>
          {levels.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <button type="button" className="button" onClick={() => setPaused(paused ? undefined : live.data)}>
          {paused ? t.resume : t.pause}
        </button>
      </div>
      {live.error !== undefined && <ActionError error={live.error} />}
      <Card title={t.formatLogTitle(settings.NodeName)}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it. */}
        <div className="load-log padded mono" tabIndex={0}>
          {lines.map(({ id, text }) => (
            <p key={id} className={chooseTone(text)}>
              {text}
            </p>
          ))}
          {lines.length === 0 && <p>{t.waiting}</p>}
        </div>
      </Card>
    </>
  );
}
