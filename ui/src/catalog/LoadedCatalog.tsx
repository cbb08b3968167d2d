import type { ReactNode } from 'react';
import { settings } from '../api/settings';
import { sumCounts } from '../health/health';
import type { Live } from '../live/follow';
import { Loaded } from '../live/Loaded';
import { NothingVisible } from '../live/UnlessHidden';
import { type Summary, toCounts } from './summary';

/**
 * The catalog always contains the servers, so an empty catalog means that ACLs filtered it. The agent does not report
 * filtering if the request has no token.
 */
export function LoadedCatalog({ live, children }: { live: Live<Summary>; children: (summary: Summary) => ReactNode }) {
  const isHidden = settings.AclsEnabled && live.data && sumCounts(toCounts(live.data.NodeCounts)) === 0;
  return isHidden ? <NothingVisible resources={['node', 'service']} /> : <Loaded live={live}>{children}</Loaded>;
}
