import { useState } from 'react';
import { Card } from '../design/Card';
import { Items } from '../design/Items';
import { formatTime } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { useText } from './messages';

interface Props {
  kind: 'key' | 'service';
  name: string;
}

interface Reader {
  Node: string;
  Via: 'http' | 'dns' | 'agent';
  Address: string;
  Program: string;
  Recursive: boolean;
  Name: string;
  Time: string;
  Blocking: boolean;
}

/** Loads only on demand, because most tokens that can read a key or a service lack agent:read. */
export function Readers(props: Props) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  return isOpen ? (
    <Card title={t[props.kind]}>
      <ReaderList {...props} />
    </Card>
  ) : (
    <div>
      <button type="button" className="button" onClick={() => setOpen(true)}>
        {t[props.kind]}
      </button>
    </div>
  );
}

function ReaderList({ kind, name }: Props) {
  const t = useText();
  const live = useLive<{ Complete: boolean; Readers: Reader[] }>('/v1/praetor/readers', { [kind]: name }, 3);
  return (
    <Loaded live={live}>
      {(reply) => (
        <>
          <p className="padded muted">
            {t.scope} {!reply.Complete && <strong>{t.incomplete}</strong>}
          </p>
          <Items
            items={reply.Readers}
            getKey={(it) => `${it.Node} ${it.Via} ${it.Address} ${it.Recursive} ${it.Name} ${it.Program}`}
            first={10}
            empty={t.empty}
          >
            {({ Node, Via, Address, Program, Recursive, Name, Time, Blocking }) => (
              <div className="row">
                <strong>{Node}</strong>
                <code>{Via === 'dns' ? 'DNS' : Address || t.socket}</code>
                <span className="grow">{Via === 'agent' ? t.agent : Program}</span>
                {Recursive && <span className="tag">{Name}*</span>}
                {Blocking && <span className="badge accent">{t.watches}</span>}
                <span className="muted small">{formatTime(Date.parse(Time))}</span>
              </div>
            )}
          </Items>
        </>
      )}
    </Loaded>
  );
}
