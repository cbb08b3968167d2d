import './demo.css';
import { formatError } from '../api/ApiError';
import { toast } from '../design/Toasts';
import { formatMilliseconds, formatNumber } from '../i18n/format';
import { refresh } from '../live/queries';
import { formatShare, sum } from '../mesh/traffic';
import { useText } from './messages';
import { type Calls, type Demo, type Experiment, press, useDemo } from './useDemo';

const canaryShares = [0, 10, 50, 100];
const chartSeconds = 58;

type Text = ReturnType<typeof useText>;

/** The buttons of `praetor demo` and what they have caused. The bar is at the top of every page. */
export function DemoBar() {
  const t = useText();
  const demo = useDemo();
  if (demo === undefined) return null;
  if (demo === null) return <p className="demo notice warning">{t.ended}</p>;
  return (
    <section className="demo card padded" aria-label={t.demo}>
      <div>
        <h2>{demo.experiment ? formatResult(demo.experiment, demo.allowed, t) : t.invitation}</h2>
        <div className="row muted small">
          <Condition demo={demo} />
          {demo.servers.map(({ name, role }) => (
            <span key={name} className={`badge ${{ leader: 'accent', killed: 'critical', follower: '' }[role]}`}>
              {name} · {t[role]}
            </span>
          ))}
        </div>
      </div>
      <Visits calls={demo.calls} />
      <Buttons demo={demo} />
    </section>
  );
}

function formatResult(
  { action, milliseconds, calls, failed, catalogCalls, canaryCalls }: Experiment,
  isAllowed: boolean,
  t: Text,
) {
  const failures = t.failures(formatNumber(failed), formatNumber(calls));
  if (action.startsWith('canary/'))
    return t.result(t.canaryResult(formatShare(canaryCalls / (catalogCalls || 1)), catalogCalls), failures);
  if (action === 'servers/start') return t.result(t.restarted, failures);
  if (milliseconds === null && !isAllowed && action.startsWith('payments/')) return t.result(t.noPayments, failures);
  if (milliseconds === null) return t.result(t.measuring, failures);
  const effects: Record<string, (time: string) => string> = {
    'servers/kill': t.elected,
    'payments/break': t.removed,
    'payments/repair': t.repaired,
    'checkout/deny': t.denied,
    'checkout/allow': t.allowed,
  };
  return t.result(effects[action]?.(formatMilliseconds(milliseconds)) ?? action, failures);
}

/** The visits of the shop in each of the last complete seconds, oldest first. */
function countVisits(calls: Calls[]) {
  const now = calls.at(-1)?.second ?? 0;
  return Array.from({ length: chartSeconds }, (_, at) => {
    const second = now - chartSeconds + at;
    const visits = calls.filter((it) => it.service === 'storefront' && it.second === second);
    return { second, count: sum(visits.map((it) => it.count)), hasFailed: visits.some((it) => it.status !== 200) };
  });
}

function Condition({ demo }: { demo: Demo }) {
  const t = useText();
  const last = countVisits(demo.calls).at(-1);
  if (last?.count && !last.hasFailed) return <span className="badge passing">{t.works}</span>;
  if (!demo.allowed) return <span className="badge critical">{t.failsByIntention}</span>;
  const paymentsFail = demo.calls.some(
    (it) => it.service === 'payments' && it.second === last?.second && it.status !== 200,
  );
  if (demo.broken && paymentsFail) return <span className="badge critical">{t.failsByPayments}</span>;
  if (last?.hasFailed) return <span className="badge critical">{t.fails}</span>;
  return <span className="badge warning">{t.waiting}</span>;
}

function Visits({ calls }: { calls: Calls[] }) {
  return (
    <figure className="wide-only">
      <div className="demo-visits">
        {countVisits(calls).map(({ second, count, hasFailed }) => (
          <i
            key={second}
            className={count ? (hasFailed ? 'critical' : 'passing') : undefined}
            style={{ height: `${Math.min(100, count * 10)}%` }}
          />
        ))}
      </div>
      <figcaption className="muted small">{useText().visits}</figcaption>
    </figure>
  );
}

function Buttons({ demo: { servers, broken, allowed, splitter } }: { demo: Demo }) {
  const t = useText();
  const dead = servers.find(({ role }) => role === 'killed')?.name;
  const canary = splitter?.Splits.find((split) => split.ServiceSubset === 'v2')?.Weight ?? 0;
  return (
    <div className="row demo-buttons">
      {dead ? (
        <Button action="servers/start" label={t.start(dead)} isOn />
      ) : (
        <Button action="servers/kill" label={t.kill} />
      )}
      <Button
        action={broken ? 'payments/repair' : 'payments/break'}
        label={broken ? t.repair : t.break}
        isOn={broken}
      />
      <Button
        action={allowed ? 'checkout/deny' : 'checkout/allow'}
        label={allowed ? t.deny : t.allow}
        isOn={!allowed}
      />
      <div className="row">
        <span className="muted">{t.canary}</span>
        {canaryShares.map((share) => (
          <Button key={share} action={`canary/${share}`} label={`${share}%`} isOn={share === canary} />
        ))}
      </div>
    </div>
  );
}

function Button({ action, label, isOn }: { action: string; label: string; isOn?: boolean }) {
  return (
    <button
      type="button"
      className={`button ${isOn ? 'primary' : ''}`}
      onClick={() => press(action).then(refresh, (error) => toast(formatError(error), 'critical'))}
    >
      {label}
    </button>
  );
}
