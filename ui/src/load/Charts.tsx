import { ChartLine } from 'lucide-react';
import { Chart } from '../charts/Chart';
import { Card } from '../design/Card';
import { Empty } from '../design/Empty';
import { formatMilliseconds, formatNumber } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { useText } from './messages';

type Figure =
  | 'Time'
  | 'HttpRequests'
  | 'RpcRequests'
  | 'DnsRequests'
  | 'CommitMilliseconds'
  | 'CommitMillisecondsMax'
  | 'Watchers'
  | 'MemoryBytes'
  | 'DiskBytesFree';

interface Load {
  Node: string;
  Server: boolean;
  Samples: Record<Figure, number>[] | null;
}

const formatGibibytes = (value: number) => `${formatNumber(value)} GiB`;
const formatMebibytes = (value: number) => `${formatNumber(value)} MiB`;

export function Charts({ dc, whose }: { dc: string; whose: 'leader' | 'agent' }) {
  const t = useText();
  return (
    <Loaded live={useLive<Load>(`/v1/praetor/load/${whose}`, { dc }, 5)}>
      {({ Node, Server, Samples }) => {
        if (!Samples?.length) return <Empty icon={ChartLine} title={t.empty} />;
        const all = (figure: Figure) => Samples.map((sample) => sample[figure]);
        const measured = (figure: Figure, unit = 1) => all(figure).map((value) => value / unit || null);
        const chart = (title: string, format: (value: number) => string, lines: Record<string, (number | null)[]>) => (
          <Card title={title}>
            <Chart
              title={title}
              times={all('Time')}
              lines={Object.entries(lines).map(([label, values]) => ({ label, values }))}
              format={format}
              spansGaps
            />
          </Card>
        );
        return (
          <>
            <p className="muted">{t.lastHour(Node)}</p>
            <div className="columns">
              {chart(t.requests, formatNumber, {
                HTTP: all('HttpRequests'),
                RPC: all('RpcRequests'),
                DNS: all('DnsRequests'),
              })}
              {Server &&
                chart(t.commit, formatMilliseconds, {
                  [t.mean]: measured('CommitMilliseconds'),
                  [t.longest]: measured('CommitMillisecondsMax'),
                })}
              {Server && chart(t.watchers, formatNumber, { [t.blocking]: all('Watchers') })}
              {chart(t.memory, formatMebibytes, { [t.memory]: measured('MemoryBytes', 2 ** 20) })}
              {all('DiskBytesFree').some(Boolean) &&
                chart(t.disk, formatGibibytes, { [t.disk]: all('DiskBytesFree').map((bytes) => bytes / 2 ** 30) })}
            </div>
          </>
        );
      }}
    </Loaded>
  );
}
