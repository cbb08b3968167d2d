import { Network } from 'lucide-react';
import { path } from '../api/url';
import { useOnce } from '../live/useOnce';
import { meshPath } from '../mesh/meshPath';
import { Link } from '../routing/Link';
import { useText } from './messages';

/** Only for a service that can be reached through the mesh. */
export function TopologyLink({ dc, service }: { dc: string; service: string }) {
  const t = useText();
  const proxies = useOnce<unknown[]>(path`/v1/catalog/connect/${service}?dc=${dc}&stale`).data;
  if (!proxies?.length) return null;
  return (
    <Link className="button" to={meshPath(dc, 'topology', { focus: service })}>
      <Network />
      {t.topology}
    </Link>
  );
}
