import { memo, useState } from 'react';
import { apiRoot } from '../../api/settings';
import { token } from '../../api/token';
import { withQuery } from '../../api/url';
import { Card } from '../../design/Card';
import { Copyable } from '../../design/Copyable';
import { type Column, Table } from '../../design/Table';
import { formatBytes } from '../../i18n/format';
import { curl } from '../../snippets/snippets';
import { useStore } from '../../state/store';
import { useText } from '../messages';
import { decodeText, measureDecodedSize } from '../store/bytes';
import { changesMax, type KeyChange, streamPath, useChanges } from './useChanges';

interface Props {
  dc: string;
  prefix: string;
}

const previewLength = 200;

/** The user starts the stream, because it downloads the whole prefix and occupies one of the browser's connections. */
export function LiveChanges(props: Props) {
  const t = useText();
  const [isOn, setOn] = useState(false);
  return (
    <Card
      title={t.liveChanges}
      aside={
        <button type="button" className="button small" onClick={() => setOn(!isOn)}>
          {isOn ? t.stopWatching : t.watch}
        </button>
      }
    >
      {isOn ? <ChangeList {...props} /> : <p className="padded muted small">{t.watchAdvice}</p>}
    </Card>
  );
}

function ChangeList({ dc, prefix }: Props) {
  const t = useText();
  const secret = useStore(token);
  const { changes, isLive, error } = useChanges(dc, prefix, secret);
  const columns: Column<KeyChange>[] = [
    { id: 'index', title: t.index, width: 110, cell: ({ index }) => index },
    { id: 'key', title: t.name, cell: ({ key }) => key },
    {
      id: 'value',
      title: t.newValue,
      cell: ({ value }) =>
        value === undefined ? <span className="badge warning">{t.deleted}</span> : <Preview value={value} />,
    },
  ];
  return (
    <>
      <div className="stack tight padded">
        <Copyable text={`${curl(withQuery(apiRoot + streamPath, { dc, prefix }), secret !== '')} -N`} />
        <p className={error ? 'notice critical' : 'muted small'} role="status">
          {error ?? (isLive ? t.watching(changesMax) : t.connecting)}
        </p>
      </div>
      {changes.length > 0 && (
        <Table label={t.liveChanges} rows={changes} columns={columns} getKey={({ index, key }) => `${index}/${key}`} />
      )}
    </>
  );
}

const Preview = memo(({ value }: { value: string }) => (
  <span className="mono">{decodeText(value)?.slice(0, previewLength) ?? formatBytes(measureDecodedSize(value))}</span>
));
