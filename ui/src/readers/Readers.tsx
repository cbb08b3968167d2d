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
  Address: string;
  Program: string;
  Prefix: string | null;
  Time: string;
  Blocking: boolean;
}

/** Asks only on request, because most tokens that read a key or a service lack agent:read. */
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
  const live = useLive<{ Node: string; Complete: boolean; Readers: Reader[] }>(
    '/v1/praetor/readers',
    { [kind]: name },
    3,
  );
  return (
    <Loaded live={live}>
      {(answer) => (
        <>
          <p className="padded muted">
            {t.scope(answer.Node)} {!answer.Complete && <strong>{t.incomplete}</strong>}
          </p>
          <Items
            items={answer.Readers}
            keyOf={(it) => `${it.Address} ${it.Prefix} ${it.Program}`}
            first={10}
            empty={t.empty}
          >
            {({ Address, Program, Prefix, Time, Blocking }) => (
              <div className="row">
                <code>{Address || t.socket}</code>
                <span className="grow">{Program}</span>
                {Prefix !== null && <span className="tag">{Prefix}*</span>}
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
