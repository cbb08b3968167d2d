import { useState } from 'react';
import { setToken, token } from '../api/token';
import { Confirm } from '../design/Confirm';
import { createStore } from '../state/store';
import { useText } from './messages';

export const isTokenDialogOpen = createStore(false);

export function TokenDialog() {
  const t = useText();
  const [secret, setSecret] = useState('');
  const [isRemembered, setRemembered] = useState(false);
  const close = () => isTokenDialogOpen.set(false);

  function forget() {
    setToken('', false);
    close();
  }

  return (
    <Confirm
      title={t.title}
      action={t.use}
      isDisabled={!secret}
      onConfirm={async () => setToken(secret, isRemembered)}
      onClose={close}
    >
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
      {token.get() && (
        <button type="button" className="button danger" onClick={forget}>
          {t.forget}
        </button>
      )}
    </Confirm>
  );
}
