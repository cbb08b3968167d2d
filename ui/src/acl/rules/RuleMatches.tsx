import { useDeferredValue, useMemo } from 'react';
import { Card } from '../../design/Card';
import { Items } from '../../design/Items';
import { useLive } from '../../live/useLive';
import { useText } from './messages';
import { computeReach } from './reach';

const pollSeconds = 30;
const shownMax = 8;

const formatSample = (names: string[]) => names.slice(0, shownMax).join('\n') + (names.length > shownMax ? '\n…' : '');

/** Shows which keys, services or nodes each rule matches, while the user types. */
export function RuleMatches({ dc, text }: { dc: string; text: string }) {
  const t = useText();
  const keys = useLive<string[]>('/v1/kv/', { dc, keys: true }, pollSeconds).data;
  const services = useLive<object>('/v1/catalog/services', { dc }, pollSeconds).data;
  const nodes = useLive<{ Node: string }[]>('/v1/catalog/nodes', { dc }, pollSeconds).data;
  const deferred = useDeferredValue(text);
  const rules = useMemo(() => {
    // A list that could not be read must not be shown as "no match".
    const names = new Map<string, string[]>();
    if (keys !== undefined) names.set('key', keys ?? []);
    if (services) names.set('service', Object.keys(services));
    if (nodes)
      names.set(
        'node',
        nodes.map(({ Node }) => Node),
      );
    return computeReach(deferred, names);
  }, [deferred, keys, services, nodes]);
  return (
    <Card title={t.matches} aside={t.matchesIn(dc)}>
      <Items items={rules} getKey={({ offset }) => `${offset}`} first={10} empty={t.noRules}>
        {({ keyword, name, matches, beside }) => (
          <div className="stack tight">
            <div className="row">
              <code className="grow">{`${keyword} "${name}"`}</code>
              <span className="badge">{t.matchCount(matches.length)}</span>
            </div>
            {beside[0] && <p className="notice warning">{t.beside(beside.length, name, beside[0])}</p>}
            {matches.length > 0 && <pre>{formatSample(matches)}</pre>}
          </div>
        )}
      </Items>
    </Card>
  );
}
