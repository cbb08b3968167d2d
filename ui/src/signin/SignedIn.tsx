import { LogOut } from 'lucide-react';
import { grantNames, tokenName } from '../acl/names';
import { formatError, isUnknownToken } from '../api/ApiError';
import { signOut, token, tokenHome } from '../api/token';
import { Card } from '../design/Card';
import { Properties } from '../design/Properties';
import { toast } from '../design/Toasts';
import { formatDate } from '../i18n/format';
import { isUndoHeldInAnyTab } from '../kv/actions/heldUndo';
import { useText } from './messages';
import { closeTokenDialog, destroyLoginToken, useSelf } from './session';

export function SignedIn() {
  const t = useText();
  const { data: self, error } = useSelf();

  function leave() {
    if (isUndoHeldInAnyTab() && !confirm(t.losesUndo)) return;
    closeTokenDialog();
    const [secret, home] = [token.get(), tokenHome.get()];
    signOut();
    destroyLoginToken(secret, home, self).catch((failure) => toast(t.notDestroyed(formatError(failure)), 'critical'));
  }

  return (
    <Card
      title={t.tokenInUse}
      aside={
        <button type="button" className="button small" onClick={leave}>
          <LogOut />
          {t.signOut}
        </button>
      }
    >
      {self ? (
        <Properties
          properties={{
            [t.token]: tokenName(self),
            [t.accessor]: <code>{self.AccessorID}</code>,
            [t.grants]: grantNames(self).join(', '),
            ...(self.ExpirationTime && { [t.expires]: formatDate(self.ExpirationTime) }),
          }}
        />
      ) : (
        error !== undefined && <p className="padded">{isUnknownToken(error) ? t.ended : formatError(error)}</p>
      )}
      {self?.AuthMethod && <p className="padded muted small">{t.fromLogin(self.AuthMethod)}</p>}
    </Card>
  );
}
