import { useState } from 'react';
import { formatError, Interruption, isUnknownToken } from '../api/ApiError';
import { settings } from '../api/settings';
import { signOut, token, tokenHome } from '../api/token';
import { Confirm } from '../design/Confirm';
import { toast } from '../design/Toasts';
import { isUndoHeldInAnyTab } from '../kv/actions/heldUndo';
import { useText } from './messages';
import { OidcButtons } from './OidcButtons';
import { SignedIn } from './SignedIn';
import { closeTokenDialog, destroyLoginToken, readToken, signIn } from './session';

export function TokenDialog({ dc }: { dc: string }) {
  const t = useText();
  const [secret, setSecret] = useState('');
  const [isRemembered, setRemembered] = useState(false);

  async function submit() {
    const [replaced, home] = [token.get(), tokenHome.get()];
    await signIn(secret, isRemembered, dc).catch((error) => {
      throw isUnknownToken(error) ? new Interruption(t.unknown) : error;
    });
    if (!settings.AclsEnabled || !replaced || replaced === secret) return;
    // Not awaited: without a leader this takes seconds, and the new token is already in use.
    readToken(replaced, home)
      .catch(() => undefined)
      .then((self) => destroyLoginToken(replaced, home, self))
      .catch((failure) => toast(t.notDestroyed(formatError(failure)), 'critical'));
  }

  function forget() {
    if (isUndoHeldInAnyTab() && !confirm(t.losesUndo)) return;
    signOut();
    closeTokenDialog();
  }

  return (
    <Confirm title={t.title} action={t.use} isDisabled={!secret} onConfirm={submit} onClose={closeTokenDialog}>
      {settings.AclsEnabled && token.get() && <SignedIn />}
      <p className="muted">{t.explanation}</p>
      <label className="field">
        {t.secret}
        {/* The pattern admits only what an HTTP header can carry. */}
        <input
          type="password"
          autoComplete="off"
          pattern="[ -~]+"
          value={secret}
          onChange={(event) => setSecret(event.target.value.trim())}
        />
      </label>
      <label className="row">
        <input type="checkbox" checked={isRemembered} onChange={(event) => setRemembered(event.target.checked)} />
        {t.remember}
      </label>
      {settings.AclsEnabled && <OidcButtons isRemembered={isRemembered} />}
      {!settings.AclsEnabled && token.get() && (
        <button type="button" className="button danger" onClick={forget}>
          {t.forget}
        </button>
      )}
    </Confirm>
  );
}
