import { useMemo } from 'react';
import { formatBytes, formatDateWithSeconds } from '../../i18n/format';
import { decodeText, measureDecodedSize } from '../store/bytes';
import type { Content } from '../store/entry';
import { diffLines } from './diffLines';
import { useText } from './messages';

/** A longer diff is too long to review, so the remaining lines are only counted. */
const linesMax = 2000;

const elements = { added: 'ins', removed: 'del', same: 'span', gap: 'span' } as const;

export function Diff({ title, before, after }: { title: string; before: Content | null; after: Content }) {
  const t = useText();
  const { value, flags } = before ?? { value: '', flags: '0' };
  return (
    <section className="stack tight" aria-label={title}>
      <h3>{title}</h3>
      {value === after.value ? (
        <p className="muted">{before ? t.sameValue : t.emptyValue}</p>
      ) : (
        <ValueDiff before={value} after={after.value} />
      )}
      {flags !== after.flags && (
        <p className="notice">
          {t.flags}: {flags} → {after.flags}
        </p>
      )}
      <ExpiryDiff before={before} after={after} />
    </section>
  );
}

function ExpiryDiff({ before, after }: { before: Content | null; after: Content }) {
  const t = useText();
  const describe = (time?: string) => (time ? formatDateWithSeconds(time) : t.never);
  const old = describe(before?.expiresAt);
  const fresh = after.ttl ? t.afterSave(after.ttl) : describe(after.expiresAt);
  if (old === t.never && fresh === t.never) return null;
  const isOverdue = !after.ttl && after.expiresAt && Date.parse(after.expiresAt) < Date.now();
  return (
    <>
      <p className="notice">
        {t.expires}: {before && old !== fresh ? `${old} → ${fresh}` : fresh}
      </p>
      {isOverdue && <p className="notice warning">{t.overdue}</p>}
    </>
  );
}

function ValueDiff({ before, after }: { before: string; after: string }) {
  const t = useText();
  const lines = useMemo(() => {
    const [old, fresh] = [decodeText(before), decodeText(after)];
    return old === undefined || fresh === undefined ? undefined : diffLines(old, fresh);
  }, [before, after]);
  if (!lines)
    return (
      <p className="notice">
        {t.binary(`${formatBytes(measureDecodedSize(before))} → ${formatBytes(measureDecodedSize(after))}`)}
      </p>
    );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <div className="kv-diff mono" tabIndex={0}>
      {lines.slice(0, linesMax).map(({ kind, text, number }) => {
        const Line = elements[kind];
        return (
          <Line key={kind + number} data-number={kind === 'gap' ? '' : number}>
            {text}
          </Line>
        );
      })}
      {lines.length > linesMax && <span>{t.moreLines(lines.length - linesMax)}</span>}
    </div>
  );
}
