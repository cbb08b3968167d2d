import { Network } from 'lucide-react';
import { path } from '../api/url';
import { useLive } from '../live/useLive';
import { meshPath } from '../mesh/meshPath';
import { Link } from '../routing/Link';
import { useText } from './messages';

/** Only for a service that can be reached through the mesh. */
export function TopologyLink({ dc, service }: { dc: string; service: string }) {
  const t = useText();
  const proxies = useLive<unknown[]>(path`/v1/catalog/connect/${service}`, { dc }, 60).data;
  if (!proxies?.length) return null;
  return (
    <Link className="button" to={meshPath(dc, 'topology', { focus: service })}>
      <Network />
      {t.topology}
    </Link>
  );
}
