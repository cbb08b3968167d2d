import { useEffect, useRef } from 'react';
import { useText } from './messages';
import { fitsInPath } from './store/names';

interface Props {
  label: string;
  value: string;
  takesFocus?: boolean;
  onChange: (value: string) => void;
}

/** A field for a new key name. The web UI handles any existing key, but creates only keys that `/v1/kv/` can read. */
export function NameField({ label, value, takesFocus, onChange }: Props) {
  const t = useText();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (takesFocus) input.current?.focus();
  }, [takesFocus]);
  return (
    <div className="stack tight">
      <label className="field">
        {label}
        <input
          ref={input}
          className="mono"
          value={value}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          aria-invalid={!fitsInPath(value)}
          onChange={(event) => onChange(event.target.value)}
        />
      </label>
      {!fitsInPath(value) && (
        <p className="notice warning" role="alert">
          {t.badName}
        </p>
      )}
    </div>
  );
}
