import { useText } from './messages';

const lines = [
  ['passing', 'noErrors'],
  ['warning', 'fewErrors'],
  ['critical', 'manyErrors'],
  ['critical is-denied', 'deniedCalls'],
  ['is-idle', 'noTraffic'],
  ['is-intended', 'intended'],
] as const;

/** Draws a sample of each line with the styles of the graph. */
export function Legend({ hasTcp }: { hasTcp: boolean }) {
  const t = useText();
  return (
    <ul className="mesh-legend mesh-lines" aria-label={t.legend}>
      {lines.map(([style, text]) => (
        <li key={text}>
          <svg className={style} width={26} height={8} aria-hidden="true">
            <path d="M0 4h26" strokeWidth={2.5} />
          </svg>
          {t[text]}
        </li>
      ))}
      <li>
        <i className="dot passing" />
        {t.sidecars}
      </li>
      <li>
        <span className="badge accent">v2 10%</span>
        {t.subsetShare}
      </li>
      {hasTcp && (
        <li>
          <span className="badge">TCP</span>
          {t.tcp}
        </li>
      )}
    </ul>
  );
}
