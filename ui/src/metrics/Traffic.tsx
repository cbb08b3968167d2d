import { settings } from '../api/settings';
import { Card } from '../design/Card';
import { formatNumber } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { useText } from './messages';

export const hasMetrics = settings.MetricsProvider === 'prometheus' && settings.MetricsProxyEnabled;

type Sample = [seconds: number, value: string];

/** The requests that the sidecar proxies of a service have counted, from Prometheus through the agent's metrics proxy. */
export function Traffic({ dc, service }: { dc: string; service: string }) {
  const t = useText();
  const labels = `consul_source_service=${JSON.stringify(service)},consul_source_datacenter=${JSON.stringify(dc)},envoy_http_conn_manager_prefix="public_listener"`;
  return (
    <div className="columns">
      <Rate title={t.requests} tone="accent" labels={labels} />
      <Rate title={t.errors} tone="critical" labels={`${labels},envoy_response_code_class="5"`} />
    </div>
  );
}

function Rate({ title, tone, labels }: { title: string; tone: string; labels: string }) {
  const t = useText();
  // A subquery has no start and end time, so the URL stays the same from poll to poll.
  const query = `sum(rate(envoy_listener_http_downstream_rq_xx{${labels}}[2m]))[15m:15s]`;
  const live = useLive<{ data?: { result: { values: Sample[] }[] } }>(
    '/v1/internal/ui/metrics-proxy/api/v1/query',
    { query, stale: false },
    30,
  );
  return (
    <Card title={title} aside={t.period}>
      <Loaded live={live}>
        {({ data }) =>
          data?.result[0] ? (
            <Chart title={title} tone={tone} samples={data.result[0].values} />
          ) : (
            <p className="padded muted">{t.noSamples}</p>
          )
        }
      </Loaded>
    </Card>
  );
}

function Chart({ title, tone, samples }: { title: string; tone: string; samples: Sample[] }) {
  const [end, latest] = samples.at(-1) ?? [0, '0'];
  const peak = Math.max(...samples.map(([, value]) => Number(value))) || 1;
  const line = samples.map(([seconds, value]) => `${seconds - end},${(-100 * Number(value)) / peak}`).join(' ');
  return (
    <div className={`padded stack tight ${tone}`}>
      <span className="figure">{formatNumber(Number(latest))}</span>
      <svg
        role="img"
        aria-label={title}
        viewBox="-900 -104 900 108"
        preserveAspectRatio="none"
        width="100%"
        height={56}
      >
        <polygon points={`${(samples[0]?.[0] ?? end) - end},0 ${line} 0,0`} fill="var(--tone-soft)" />
        <polyline
          points={line}
          fill="none"
          stroke="var(--tone-fill)"
          strokeWidth={1.5}
          vectorEffect="non-scaling-stroke"
        />
      </svg>
    </div>
  );
}
