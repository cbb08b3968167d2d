import type { Check } from '../catalog/types';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';

/** A link to the instance or the node that a check is about. */
export function CheckSubject({ dc, check }: { dc: string; check: Pick<Check, 'Node' | 'ServiceID' | 'ServiceName'> }) {
  const { Node, ServiceID, ServiceName } = check;
  // Schedulers generate long IDs that do not name the service.
  const isReadable = ServiceID.startsWith(ServiceName) && ServiceID.length <= ServiceName.length + 12;
  return (
    <Link
      className="name"
      title={ServiceID}
      to={ServiceID ? paths.instance(dc, ServiceName, Node, ServiceID) : paths.node(dc, Node)}
    >
      {(isReadable ? ServiceID : ServiceName) || Node}
    </Link>
  );
}
