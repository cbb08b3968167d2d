import { Items } from '../../design/Items';
import { StateBadge } from '../../health/StateBadge';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { paths } from '../../routing/paths';
import { useText } from './messages';

/** The worst state comes first. Agents never report `renewing`, which `CertificatesPage` derives. */
const tones = {
  rejecting: 'critical',
  disconnected: 'warning',
  waiting: 'warning',
  updating: 'warning',
  renewing: 'warning',
  current: 'passing',
} as const;

export interface ProxyStatus {
  ID: string;
  Node: string;
  Service: string;
  Kind: string;
  Build: string;
  State: keyof typeof tones;
  Notes: string[] | null;
  SigningKeyID: string;
  ValidBefore: string;
}

export const proxiesPath = '/v1/praetor/mesh/proxies';

export const useProxies = (dc: string) => useLive<ProxyStatus[]>(proxiesPath, { dc }, 2);

const computeRank = ({ State }: ProxyStatus) => Object.keys(tones).indexOf(State);

export function ProxyList({ dc, proxies, empty }: { dc: string; proxies: ProxyStatus[]; empty: string }) {
  const t = useText();
  // A restarting proxy may have two streams, so its ID is not a unique key.
  const sorted = [...proxies.toSorted((a, b) => computeRank(a) - computeRank(b)).entries()];
  return (
    <Items items={sorted} getKey={([at]) => String(at)} first={30} empty={empty}>
      {([, proxy]) => (
        <div className="stack tight">
          <div className="row">
            <StateBadge state={tones[proxy.State] ?? 'warning'} label={t[proxy.State]} />
            <span className="name">{proxy.ID}</span>
            <Link to={paths.node(dc, proxy.Node)}>{proxy.Node}</Link>
            <span className="muted small">{proxy.Build}</span>
          </div>
          {proxy.Notes?.map((note) => (
            <p key={note} className="mono">
              {note}
            </p>
          ))}
        </div>
      )}
    </Items>
  );
}
