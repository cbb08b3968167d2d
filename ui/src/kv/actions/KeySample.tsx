import { useText } from './messages';

const shownMax = 6;

/** Lists the first few keys that an action writes or deletes. */
export function KeySample({ entries }: { entries: { key: string }[] }) {
  const t = useText();
  const lines = entries.slice(0, shownMax).map(({ key }) => key);
  if (entries.length > shownMax) lines.push(t.andMore(entries.length - shownMax));
  return lines.length > 0 && <pre>{lines.join('\n')}</pre>;
}
