import { settings } from '../api/settings';
import { Items } from '../design/Items';
import { Page } from '../design/Page';
import { Tags } from '../design/Tags';
import { decodeText } from '../kv/store/bytes';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { useText } from './messages';

interface UserEvent {
  ID: string;
  Name: string;
  Payload: string | null;
  NodeFilter: string;
  ServiceFilter: string;
  TagFilter: string;
}

/** The page polls, because the index of this list is a hash that does not fit into a JavaScript number. */
const pollSeconds = 2;

export function EventsPage() {
  const t = useText();
  return (
    <Page
      title={t.title}
      summary={t.receivedBy(settings.NodeName, settings.LocalDatacenter)}
      question={{ http: '/v1/event/list' }}
    >
      <div className="card">
        <Loaded live={useLive<UserEvent[]>('/v1/event/list', {}, pollSeconds)}>
          {(events) => (
            <Items items={events.toReversed()} getKey={({ ID }) => ID} first={30} empty={t.none}>
              {({ ID, Name, Payload, NodeFilter, ServiceFilter, TagFilter }) => (
                <div className="stack tight">
                  <div className="row">
                    <h2>{Name}</h2>
                    <Tags
                      tags={[
                        NodeFilter && t.node(NodeFilter),
                        ServiceFilter && t.service(ServiceFilter),
                        TagFilter && t.tag(TagFilter),
                      ].filter(Boolean)}
                    />
                    <code className="muted">{ID}</code>
                  </div>
                  {Payload && decodeText(Payload) === undefined && <p className="muted small">{t.binary}</p>}
                  {Payload && <pre>{decodeText(Payload) ?? Payload}</pre>}
                </div>
              )}
            </Items>
          )}
        </Loaded>
      </div>
    </Page>
  );
}
