import { LogIn } from 'lucide-react';
import type { AuthMethod } from '../acl/types';
import { formatError } from '../api/ApiError';
import { requestJson } from '../api/client';
import { useResponse } from '../live/useResponse';
import { useStore } from '../state/store';
import { useText } from './messages';
import { beginOidcLogin } from './oidc';
import { tokenDialog } from './session';

// Sends no token, because the current token may have expired.
const readMethods = () => requestJson<AuthMethod[]>('GET', '/v1/internal/ui/oidc-auth-methods', { secret: '' });

export function OidcButtons({ isRemembered }: { isRemembered: boolean }) {
  const t = useText();
  const methods = useResponse(readMethods).data;
  const failure = useStore(tokenDialog)?.error;
  const begin = (name: string) => beginOidcLogin(name, isRemembered).catch((error) => tokenDialog.set({ error }));
  return (
    <>
      {methods?.map(({ Name, DisplayName }) => (
        <button key={Name} type="button" className="button" onClick={() => begin(Name)}>
          <LogIn />
          <span className="truncate">{t.signInWith(DisplayName || Name)}</span>
        </button>
      ))}
      {failure !== undefined && (
        <p className="notice critical" role="alert">
          <strong>{t.loginFailed}</strong> {formatError(failure)}
        </p>
      )}
    </>
  );
}
