import type { Check } from '../catalog/types';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';

/** A link to the instance or the node that a check is about. */
export function CheckSubject({ dc, check }: { dc: string; check: Pick<Check, 'Node' | 'ServiceID' | 'ServiceName'> }) {
  const { Node, ServiceID, ServiceName } = check;
  return (
    <Link className="name" to={ServiceID ? paths.instance(dc, ServiceName, Node, ServiceID) : paths.node(dc, Node)}>
      {ServiceID || Node}
    </Link>
  );
}
