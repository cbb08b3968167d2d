import { isUnknownToken } from '../api/ApiError';
import { request } from '../api/client';
import { setToken, token } from '../api/token';
import { useResponse } from '../live/useResponse';
import { useStore } from '../state/store';
import { useText } from './messages';
import { openTokenDialog, useSelf } from './session';

/** Says above every page why it may show less than there is. */
export function AccessNotice() {
  return useStore(token) ? <EndedToken /> : <NoToken />;
}

function EndedToken() {
  const t = useText();
  if (!isUnknownToken(useSelf().error)) return null;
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

/** The agent does not tell a request without a token that its answer was filtered. */
function NoToken() {
  const t = useText();
  return useResponse(readDefaultPolicy).data === 'deny' && <p className="notice accent access-notice">{t.anonymous}</p>;
}
