import type { ReactNode } from 'react';
import { Chart } from '../charts/Chart';
import type { Mark } from '../charts/options';
import { type History, listPoints, type Sample } from './history';
import { useText } from './messages';

interface Props {
  history: History;
  period: [number, number];
  marks: Mark[];
  /** A destination counts its denials without knowing its subset. */
  isOfSubset: boolean;
}

const digits = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 });
const formatPercent = (percent: number) => `${digits.format(percent)}%`;

/** A percentile is the middle of a histogram bucket, so a third digit would mean nothing. */
const estimate = new Intl.NumberFormat('en', { maximumSignificantDigits: 2 });
const formatDuration = (milliseconds: number) =>
  milliseconds < 1000 ? `${estimate.format(milliseconds)} ms` : `${estimate.format(milliseconds / 1000)} s`;

export function Charts({ history, period, marks, isOfSubset }: Props) {
  const t = useText();
  const points = listPoints(history.Samples ?? [], period);
  const shared = { times: points.map(({ time }) => time), period, marks };
  const read = (figure: (sample: Sample) => number | null) =>
    points.map(({ sample }) => (sample ? figure(sample) : null));
  const share = (part: 'FailedRate' | 'DeniedRate') => read((it) => (it.Rate ? (100 * it[part]) / it.Rate : null));
  const percentile = (rank: 50 | 95 | 99) => read((it) => it[`P${rank}Milliseconds`] || null);
  const isTcp = history.Protocol === 'tcp';
  const [rate, errors] = isTcp ? [t.connectionRate, t.connectionErrors] : [t.callRate, t.callErrors];
  return (
    <div className="traffic-charts">
      <Panel title={rate}>
        <Chart
          {...shared}
          title={rate}
          format={digits.format}
          lines={[{ label: isTcp ? t.connections : t.calls, values: read((it) => it.Rate) }]}
        />
      </Panel>
      <Panel title={errors}>
        <Chart
          {...shared}
          title={errors}
          format={formatPercent}
          valueMax={100}
          lines={[
            ...(isOfSubset ? [] : [{ label: t.denied, values: share('DeniedRate'), colour: 'orange' } as const]),
            { label: t.failed, values: share('FailedRate'), colour: 'red' },
          ]}
        />
      </Panel>
      {isTcp ? (
        <Panel title={t.invisible}>
          <p className="muted">{t.invisibleCause}</p>
          <p className="muted">
            {t.invisibleRemedy} <code>Protocol = "http"</code>
          </p>
        </Panel>
      ) : (
        <Panel title={t.latency} hint={t.latencyHint}>
          <Chart
            {...shared}
            title={t.latency}
            format={formatDuration}
            lines={[
              { label: 'p50', values: percentile(50), colour: 'green' },
              { label: 'p95', values: percentile(95), colour: 'blue' },
              { label: 'p99', values: percentile(99), colour: 'purple' },
            ]}
          />
        </Panel>
      )}
    </div>
  );
}

function Panel({ title, hint, children }: { title: string; hint?: string; children: ReactNode }) {
  return (
    <div>
      <h3>
        {title} {hint && <span className="muted small">{hint}</span>}
      </h3>
      {children}
    </div>
  );
}
