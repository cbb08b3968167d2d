import { path } from '../../api/url';
import { Card } from '../../design/Card';
import { ChoiceField } from '../../design/Fields';
import { Items } from '../../design/Items';
import { Events } from '../../journal/Events';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { navigate, useSearchParam } from '../../routing/location';
import { meshPath } from '../meshPath';
import { EntryEditor } from './EntryEditor';
import { type ConfigEntry, nameOfEntry } from './entry';
import { useText } from './messages';

const kinds = [
  'service-defaults',
  'proxy-defaults',
  'mesh',
  'service-router',
  'service-splitter',
  'service-resolver',
  'service-intentions',
  'ingress-gateway',
  'terminating-gateway',
  'api-gateway',
  'http-route',
  'tcp-route',
  'inline-certificate',
  'file-system-certificate',
  'jwt-provider',
  'exported-services',
  'sameness-group',
] as const;

export default function EntriesPage({ dc }: { dc: string }) {
  const t = useText();
  const kind = useSearchParam('kind')[0] || kinds[0];
  const [name] = useSearchParam('name');
  const live = useLive<ConfigEntry[]>(path`/v1/config/${kind}`, { dc });
  const template = { Kind: kind, Name: kind === 'mesh' ? undefined : name };
  return (
    <>
      <div className="row">
        <ChoiceField
          label={t.kind}
          choices={kinds}
          value={kind}
          onChange={(kind) => navigate(meshPath(dc, 'entries', { kind }))}
        />
      </div>
      <Loaded live={live}>
        {(entries) => (
          <div className="mesh-entries">
            <Card title={t.name} aside={name && <Link to={meshPath(dc, 'entries', { kind })}>{t.create}</Link>}>
              <Items items={entries.map(nameOfEntry)} getKey={String} first={50} empty={t.empty}>
                {(name) => (
                  <Link className="name" to={meshPath(dc, 'entries', { kind, name })}>
                    {name}
                  </Link>
                )}
              </Items>
            </Card>
            <div className="stack" key={`${kind}/${name}`}>
              <EntryEditor dc={dc} entry={entries.find((it) => nameOfEntry(it) === name) ?? template} />
              {name && <Events dc={dc} of={{ kind: 'config-entry,intention', name: `${kind}/${name}` }} />}
            </div>
          </div>
        )}
      </Loaded>
    </>
  );
}
