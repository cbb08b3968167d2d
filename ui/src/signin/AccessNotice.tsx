import { isUnknownToken } from '../api/ApiError';
import { request } from '../api/client';
import { setToken, token, tokenHome } from '../api/token';
import { useResponse } from '../live/useResponse';
import { useStore } from '../state/store';
import { useText } from './messages';
import { openTokenDialog, useSelf } from './session';

/** Warns at the top of every page that a missing or invalid ACL token may hide data. */
export function AccessNotice({ dc }: { dc: string }) {
  return useStore(token) ? <InvalidToken dc={dc} /> : <NoToken />;
}

function InvalidToken({ dc }: { dc: string }) {
  const t = useText();
  const self = useSelf();
  const home = useStore(tokenHome);
  if (self.data?.Local && home !== dc)
    return (
      <p className="notice warning access-notice" role="alert">
        {t.onlyIn(home, dc)}
      </p>
    );
  if (!isUnknownToken(self.error)) return null;
  return (
    <div className="notice warning row access-notice" role="alert">
      <strong>{t.ended}</strong>
      <button type="button" className="button small" onClick={openTokenDialog}>
        {t.signInAgain}
      </button>
      <button type="button" className="button small" onClick={() => setToken('', false)}>
        {t.continueWithout}
      </button>
    </div>
  );
}

const readDefaultPolicy = async () =>
  (await request('GET', '/v1/status/leader')).headers.get('X-Consul-Default-Acl-Policy');

/** The agent does not report that it filtered a response if the request has no token. */
function NoToken() {
  const t = useText();
  return useResponse(readDefaultPolicy).data === 'deny' && <p className="notice accent access-notice">{t.anonymous}</p>;
}
