import { withQuery } from '../api/url';
import { Filter, SearchField } from '../design/Filters';
import { Page } from '../design/Page';
import { useSearchParam } from '../routing/location';
import { Events } from './Events';
import { journalPath, topics } from './journal';
import { useText } from './messages';
import { PrefixesButton } from './PrefixesButton';

const periods = ['10m', '1h', '24h', '168h'] as const;
// `others` omits KV events, which would fill every page if a program such as Vault writes constantly.
const kinds = { ...topics, others: [...new Set(Object.values(topics).flat())].filter((kind) => kind !== 'key') };
const topicNames = Object.keys(kinds) as (keyof typeof kinds)[];

export function TimelinePage({ dc }: { dc: string }) {
  const t = useText();
  const [prefix, setPrefix] = useSearchParam('prefix');
  const [topic, setTopic] = useSearchParam('topic');
  const [since, setSince] = useSearchParam('since');
  const chosen = topicNames.find((name) => name === topic);
  const selection = { kind: chosen && kinds[chosen].join(), prefix: prefix || undefined, since: since || undefined };
  const names = new Map([...periods, ...topicNames].map((choice) => [choice, t[choice]]));
  return (
    <Page
      title={t.timeline}
      summary={t.purpose(dc)}
      actions={<PrefixesButton dc={dc} />}
      question={{ http: withQuery(journalPath, { dc, ...selection }) }}
    >
      <div className="row">
        <SearchField label={t.prefix} value={prefix} onChange={setPrefix} />
        <Filter label={t.period} value={since} onChange={setSince} choices={periods} names={names} />
        <Filter label={t.topic} value={topic} onChange={setTopic} choices={topicNames} names={names} />
      </div>
      <Events dc={dc} of={selection} />
    </Page>
  );
}
