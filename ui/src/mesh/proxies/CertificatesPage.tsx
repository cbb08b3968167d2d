import { Card } from '../../design/Card';
import { Items } from '../../design/Items';
import { Properties } from '../../design/Properties';
import { formatDate } from '../../i18n/format';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { useText } from './messages';
import { ProxyList, type ProxyStatus, useProxies } from './ProxyList';
import { RotateButton } from './RotateButton';

interface Root {
  ID: string;
  Active: boolean;
  SigningKeyID: string;
  NotBefore: string;
  NotAfter: string;
  PrivateKeyType: string;
  PrivateKeyBits: number;
}

const isSignedBy = (root: Root | undefined, proxy: ProxyStatus) => proxy.SigningKeyID === root?.SigningKeyID;

/** A sidecar whose certificate was signed by an old CA key is not up to date, even if it has applied every update. */
const asRenewing = (proxy: ProxyStatus): ProxyStatus =>
  proxy.State === 'current' ? { ...proxy, State: 'renewing' } : proxy;

export function CertificatesPage({ dc }: { dc: string }) {
  const t = useText();
  const live = useLive<{ TrustDomain: string; Roots: Root[] | null }>('/v1/connect/ca/roots', { dc });
  const roots = (live.data?.Roots ?? []).toSorted((a, b) => Number(b.Active) - Number(a.Active));
  const proxies = useProxies(dc);
  const sidecars = proxies.data?.filter(({ Kind }) => Kind === 'connect-proxy') ?? [];
  const behind = sidecars.filter((proxy) => !isSignedBy(roots[0], proxy));
  const renewed = sidecars.length - behind.length;
  return (
    <Loaded live={live}>
      {({ TrustDomain }) => (
        <>
          <div className="row">
            <p className="muted grow">{`${t.trustDomain}: ${TrustDomain}`}</p>
            {roots[0] && <RotateButton dc={dc} activeRoot={roots[0].ID} />}
          </div>
          <Card title={t.rotation}>
            <Loaded live={proxies}>
              {() => (
                <>
                  <label className="padded stack tight">
                    <strong>{t.renewed(renewed, sidecars.length)}</strong>
                    <progress value={renewed} max={sidecars.length} />
                  </label>
                  <ProxyList
                    dc={dc}
                    proxies={behind.map(asRenewing)}
                    empty={sidecars.length ? t.noneBehind : t.empty}
                  />
                </>
              )}
            </Loaded>
          </Card>
          <div className="columns">
            {roots.map((root) => (
              <RootCard key={root.ID} root={root} sidecars={sidecars} />
            ))}
          </div>
          <Expiries sidecars={sidecars} />
        </>
      )}
    </Loaded>
  );
}

function RootCard({ root, sidecars }: { root: Root; sidecars: ProxyStatus[] }) {
  const t = useText();
  const start = Date.parse(root.NotBefore);
  return (
    <Card title={root.Active ? t.active : t.former}>
      <Properties
        properties={{
          [t.validity]: (
            <label className="stack tight">
              {formatDate(root.NotBefore)} – {formatDate(root.NotAfter)}
              <progress value={Date.now() - start} max={Date.parse(root.NotAfter) - start} />
            </label>
          ),
          [t.key]: `${root.PrivateKeyType.toUpperCase()} ${root.PrivateKeyBits}`,
          [t.sidecars]: sidecars.filter((proxy) => isSignedBy(root, proxy)).length,
          [t.fingerprint]: <code>{root.ID}</code>,
        }}
      />
    </Card>
  );
}

/** Shows the sidecars' certificates on one time axis, from now to the last expiry. */
function Expiries({ sidecars }: { sidecars: ProxyStatus[] }) {
  const t = useText();
  const leaves = sidecars
    .filter((it) => it.SigningKeyID)
    .map((it, at) => ({ ...it, at, left: Math.max(0, Date.parse(it.ValidBefore) - Date.now()) }))
    .sort((a, b) => a.left - b.left);
  return (
    <Card title={t.expiries} aside={t.expiriesLegend}>
      <Items items={leaves} getKey={({ at }) => String(at)} first={10} empty={t.empty}>
        {({ ID, Node, ValidBefore, left }) => (
          <label className="mesh-expiry">
            <span>
              {ID} <span className="muted">{Node}</span>
            </span>
            <progress value={left} max={leaves.at(-1)?.left} />
            <span className={`badge ${left ? '' : 'critical'}`}>{formatDate(ValidBefore)}</span>
          </label>
        )}
      </Items>
    </Card>
  );
}
