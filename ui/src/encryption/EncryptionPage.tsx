import { useCallback } from 'react';
import { formatError } from '../api/ApiError';
import { requestJson } from '../api/client';
import { settings } from '../api/settings';
import { Card } from '../design/Card';
import { Items } from '../design/Items';
import { Page } from '../design/Page';
import type { State } from '../health/health';
import { StateBadge } from '../health/StateBadge';
import { formatDate } from '../i18n/format';
import { Loaded } from '../live/Loaded';
import { useLive } from '../live/useLive';
import { useResponse } from '../live/useResponse';
import { meshPath } from '../mesh/meshPath';
import { Link } from '../routing/Link';
import { useText } from './messages';

interface Keyring {
  WAN: boolean;
  Datacenter: string;
  Keys: Record<string, number> | null;
  PrimaryKeys: Record<string, number> | null;
  NumNodes: number;
}

interface AgentStatus {
  Node: string;
  Failure?: string;
  ReportError?: string;
  Report?: { Certificates: { Subject: string; NotAfter: string; Status: State }[] | null } | null;
}

/** Enough to tell keys apart, and of no use to someone who sees the screen. */
const shownKeyLength = 6;

/** Each status request makes the servers test each other's ports. */
const statusPollSeconds = 15;

/** Every agent must respond to this request, so it is repeated only after a failure. */
const readKeyrings = (isLocal = false) =>
  requestJson<Keyring[]>('GET', '/v1/operator/keyring', { query: { 'local-only': isLocal && 'true' } }).catch(
    (error) => (/keyring is empty/i.test(formatError(error)) ? [] : Promise.reject(error)),
  );

export function EncryptionPage() {
  return (
    <Page title={useText().title} question={{ http: '/v1/operator/keyring' }}>
      <GossipKeys />
      <Certificates />
    </Page>
  );
}

function GossipKeys() {
  const t = useText();
  const members = useLive<{ Status: number }[]>('/v1/agent/members', {}, 5).data;
  // The keyrings count the members, so they are read again when one joins or leaves.
  const revision = members
    ?.map(({ Status }) => Status)
    .sort()
    .join();
  const all = useResponse(readKeyrings, revision);
  // One silent member or datacenter fails the request for all pools.
  const hasFailed = all.error !== undefined;
  const readLocal = useCallback(async () => (hasFailed ? readKeyrings(true) : null), [hasFailed]);
  const local = useResponse(readLocal, revision);
  const isPartial = hasFailed && Boolean(local.data) && local.error === undefined;
  // Earlier counts would claim that a member which is now silent has the key. The error reports the silence.
  const whole = hasFailed ? { error: all.error } : all;
  const formatPool = (ring: Keyring) => (ring.WAN ? 'WAN' : `LAN ${ring.Datacenter}`);
  return (
    <Card title={t.keys}>
      {isPartial && <p className="notice warning">{t.onlyLocal(settings.LocalDatacenter, formatError(all.error))}</p>}
      <Loaded live={isPartial ? local : whole}>
        {(rings) => (
          <Items items={rings} getKey={formatPool} first={30} empty={t.noKeys}>
            {(ring) =>
              Object.entries(ring.Keys ?? {}).map(([key, count]) => (
                <div key={key} className="row">
                  <h3>{formatPool(ring)}</h3>
                  <code>{key.slice(0, shownKeyLength)}…</code>
                  <StateBadge
                    state={count === ring.NumNodes ? 'passing' : 'warning'}
                    label={t.installed(count, ring.NumNodes)}
                  />
                  <span className="muted">{t.primary(ring.PrimaryKeys?.[key] ?? 0)}</span>
                </div>
              ))
            }
          </Items>
        )}
      </Loaded>
    </Card>
  );
}

function Certificates() {
  const t = useText();
  return (
    <Card title={t.certificates} aside={t.formatCertificateScope(settings.LocalDatacenter)}>
      <Loaded live={useLive<{ Agents: AgentStatus[] }>('/v1/praetor/status', {}, statusPollSeconds)}>
        {({ Agents }) =>
          Agents.every(({ Report }) => Report && !Report.Certificates?.length) ? (
            <p className="padded muted">
              {t.noTls} <Link to={meshPath(settings.LocalDatacenter, 'certificates')}>{t.meshCertificates}</Link>
            </p>
          ) : (
            <Items items={Agents} getKey={({ Node }) => Node} first={30} empty={t.noCertificate}>
              {({ Node, Report, ReportError, Failure }) => (
                <>
                  <h3>{Node}</h3>
                  {!Report?.Certificates?.length && (
                    <p className="muted">{Report ? t.noCertificate : Failure || ReportError}</p>
                  )}
                  {Report?.Certificates?.map(({ Subject, NotAfter, Status }) => (
                    <div key={Subject + NotAfter} className="row">
                      <code>{Subject}</code>
                      <StateBadge state={Status} label={t.validUntil(formatDate(NotAfter))} />
                    </div>
                  ))}
                </>
              )}
            </Items>
          )
        }
      </Loaded>
    </Card>
  );
}
