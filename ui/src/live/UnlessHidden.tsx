import { KeyRound } from 'lucide-react';
import { createContext, type ReactNode, use } from 'react';
import { Empty } from '../design/Empty';
import { openTokenDialog } from '../signin/session';
import type { Live } from './follow';
import { useText } from './messages';
import type { Needs } from './needs';
import { useLacking } from './useLacking';

/** The response that the nearest `Loaded` shows. */
export const ShownResponse = createContext<Pick<Live<unknown>, 'needs' | 'isFiltered'>>({});

export const formatPermissions = (resources: readonly string[]) => resources.map((it) => `${it}:read`).join(', ');

/**
 * Whether ACLs may have hidden a part of the shown response. The agent does not report filtering for a request without
 * a token, or with a token of another datacenter, so this asks for the permissions.
 */
export function useHidden() {
  const { needs, isFiltered } = use(ShownResponse);
  const { lacking, error } = useLacking(needs, 'read');
  return {
    isPending: !lacking && !error,
    isComplete: lacking?.length === 0 && !isFiltered,
    /** The token lacks a permission, although the agent has reported no filtering. */
    isUnreported: Boolean(lacking?.length) && !isFiltered,
    resources: lacking?.length ? lacking : (needs?.resources ?? []),
  };
}

/** Wraps a claim that nothing exists, and replaces it if ACLs may have hidden something. */
export function UnlessHidden({ isSmall, children }: { isSmall?: boolean; children: ReactNode }) {
  const t = useText();
  const { isPending, isComplete, resources } = useHidden();
  if (isPending) return <div aria-busy="true" />;
  if (isComplete) return children;
  if (!isSmall) return <NothingVisible resources={resources} />;
  return (
    <p className="padded muted">
      {t.nothingVisible}. {resources.length > 0 && t.needs(formatPermissions(resources))}
    </p>
  );
}

export function NothingVisible({ resources }: Pick<Needs, 'resources'>) {
  const t = useText();
  return (
    <Empty icon={KeyRound} title={t.nothingVisible}>
      {resources.length > 0 && <p>{t.needs(formatPermissions(resources))}</p>}
      <button type="button" className="button primary" onClick={openTokenDialog}>
        {t.enterToken}
      </button>
    </Empty>
  );
}
