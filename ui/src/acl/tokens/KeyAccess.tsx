import { useState } from 'react';
import { requestJson } from '../../api/client';
import { groupBy } from '../../catalog/instances';
import { Card } from '../../design/Card';
import { Items } from '../../design/Items';
import { ActionError } from '../../live/ActionError';
import type { Live } from '../../live/follow';
import { Link } from '../../routing/Link';
import { paths } from '../../routing/paths';
import { useText } from '../messages';
import type { Token } from '../types';

interface Holder {
  token: Token;
  reason: string;
}

/** Lists the tokens that may read a key. It loads only on demand, because it must read all tokens. */
export function KeyAccess({ dc, name }: { dc: string; name: string }) {
  const t = useText();
  const [reply, setReply] = useState<Live<Holder[]>>();
  function ask() {
    setReply({});
    fetchHolders(dc, name).then(
      (data) => setReply({ data }),
      (error) => setReply({ error }),
    );
  }
  const isBusy = reply && !reply.data && !reply.error;
  return (
    <Card
      title={t.whoCanRead}
      aside={
        <button type="button" className="button small" disabled={isBusy} onClick={ask}>
          {t.checkTokens}
        </button>
      }
    >
      {reply?.error !== undefined && <ActionError error={reply.error} />}
      {reply?.data && (
        <Items items={reply.data} getKey={({ token }) => token.AccessorID} first={10} empty={t.nobodyCanRead}>
          {({ token, reason }) => (
            <>
              <Link className="name" to={paths.aclObject(dc, 'tokens', token.AccessorID)}>
                {token.Description || token.AccessorID}
              </Link>
              <p className="muted small">{reason}</p>
            </>
          )}
        </Items>
      )}
    </Card>
  );
}

/**
 * Sends one request for each group of tokens with the same grants. Service and node identities are ignored, because
 * they have no key rules.
 */
async function fetchHolders(dc: string, name: string): Promise<Holder[]> {
  const tokens = await requestJson<Token[]>('GET', '/v1/acl/tokens', { query: { dc } });
  const holders: Holder[][] = [];
  for (const alike of groupBy(tokens, (it) => JSON.stringify([it.Policies, it.Roles, it.TemplatedPolicies])).values()) {
    const { Allow, Reason } = await requestJson<{ Allow: boolean; Reason: string }>('GET', '/v1/acl/explain', {
      query: { dc, accessor: alike[0]?.AccessorID, resource: 'key', access: 'read', name },
    });
    if (Allow) holders.push(alike.map((token) => ({ token, reason: Reason })));
  }
  return holders.flat();
}
