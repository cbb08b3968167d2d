import './traffic.css';
import { classifyFailure, formatError } from '../api/ApiError';
import type { Mark } from '../charts/options';
import { Card } from '../design/Card';
import { formatTime } from '../i18n/format';
import type { Cause } from '../journal/causes';
import { describeSubject } from '../journal/EventRow';
import { useText as useJournalText } from '../journal/messages';
import type { Live } from '../live/follow';
import { Loading } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { useSearchParam } from '../routing/location';
import { Changes } from './Changes';
import { Charts } from './Charts';
import { choosePeriod, type History, historyPath, periodSecondsMin } from './history';
import { useText } from './messages';
import { useChanges } from './useChanges';

const pollSeconds = 5;
const hourSeconds = 3600;

/** The last hour of the calls to a service in the mesh. */
export default function ServiceCharts({ dc, service }: { dc: string; service: string }) {
  const t = useText();
  const journalText = useJournalText();
  const [selection, setSelection] = useSearchParam('calls');
  const [zoom, setZoom] = useSearchParam('period');
  const [, kind = '', name] = /^(source|subset):(.+)$/s.exec(selection) ?? [];
  // The choices come from the query without a selection, so that the list keeps the focus while a selection loads.
  const all = useLive<History>(historyPath, { dc, service, stale: false }, pollSeconds);
  const selected = useLive<History>(historyPath, { dc, service, [kind]: name, stale: false }, pollSeconds).data;
  const changes = useChanges(dc, service);
  if (!all.data?.Samples?.length)
    return (
      <Card title={t.title(service)}>
        {all.data === undefined && !all.error ? <Loading /> : <p className="padded muted">{explainAbsence(all, t)}</p>}
      </Card>
    );

  const period = choosePeriod(selected ?? all.data, zoom ? periodSecondsMin : hourSeconds);
  const causes = changes.filter((cause) => getTime(cause) >= period[0]);
  const marks = causes.map((cause): Mark => {
    const { Kind, Action, Status } = cause.lead;
    const label = `${journalText[Kind]} ${describeSubject(dc, cause.lead).label}: ${Status ?? journalText[Action]}`;
    return { time: Math.min(getTime(cause), period[1]), label, tone: Status ?? 'accent' };
  });
  const { Time, KnownSince, Truncated } = all.data;
  return (
    <Card
      title={t.title(service)}
      aside={
        <>
          {Time - KnownSince < hourSeconds && (
            <span className="traffic-since">{t.knownSince(formatTime(KnownSince * 1000))}</span>
          )}
          <Selection history={all.data} value={selection} onChange={setSelection} />
          <select aria-label={t.period} value={zoom} onChange={(event) => setZoom(event.target.value)}>
            <option value="">{t.hour}</option>
            <option value="5m">{t.minutes}</option>
          </select>
        </>
      }
    >
      {Truncated && <p className="notice warning">{t.truncated}</p>}
      <Charts
        history={selected ?? { ...all.data, Samples: null }}
        period={period}
        marks={marks}
        isOfSubset={kind === 'subset'}
      />
      <Changes dc={dc} causes={causes} />
    </Card>
  );
}

const getTime = ({ lead }: Cause) => Date.parse(lead.Time) / 1000;

function explainAbsence({ data, error }: Live<History>, t: ReturnType<typeof useText>) {
  if (data === null) return t.unsupported;
  if (!data) return classifyFailure(error) === 'denied' ? t.noPermission : t.unavailable(formatError(error));
  if (data.HasConsulServer) return t.consulServer;
  const programs = data.ProxyPrograms ?? [];
  if (programs.length > 0 && !programs.includes('praetor')) return t.otherProxy(programs.join(', '));
  if (data.Sources?.length || data.Time - data.KnownSince < 30) return t.collecting;
  return programs.length > 0 ? t.noCalls(formatTime(data.KnownSince * 1000)) : t.noReports;
}

function Selection({ history, value, onChange }: { history: History; value: string; onChange: (to: string) => void }) {
  const t = useText();
  const groups = [
    { label: t.sources, format: t.from, kind: 'source', names: history.Sources ?? [] },
    { label: t.subsets, format: t.toSubset, kind: 'subset', names: history.Subsets ?? [] },
  ];
  return (
    <select aria-label={t.selection} value={value} onChange={(event) => onChange(event.target.value)}>
      <option value="">{t.allCalls}</option>
      {groups.map(({ label, format, kind, names }) => {
        // A link can select a name that has had no calls in this hour.
        const choices = new Set(value.startsWith(`${kind}:`) ? [...names, value.slice(kind.length + 1)] : names);
        return (
          choices.size > 0 && (
            <optgroup key={kind} label={label}>
              {[...choices].map((name) => (
                <option key={name} value={`${kind}:${name}`}>
                  {format(name)}
                </option>
              ))}
            </optgroup>
          )
        );
      })}
    </select>
  );
}
