import { type ComponentProps, useId } from 'react';

interface Props {
  label: string;
  value: string | undefined;
  onChange: (value: string) => void;
}

/** A `fault` replaces the hint, and keeps the form from being submitted. */
export function TextField({
  label,
  value = '',
  onChange,
  hint,
  fault,
  ...input
}: Props & { hint?: string; fault?: string } & Omit<ComponentProps<'input'>, keyof Props>) {
  const id = useId();
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <input
        {...input}
        id={id}
        ref={(element) => element?.setCustomValidity(fault ?? '')}
        aria-invalid={Boolean(fault)}
        aria-describedby={(fault || hint) && `${id}-hint`}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
      {(fault || hint) && (
        <p id={`${id}-hint`} className={fault ? 'notice small critical' : 'muted small'}>
          {fault || hint}
        </p>
      )}
    </div>
  );
}

export function ChoiceField({
  label,
  value,
  onChange,
  choices,
  names,
  disabled,
}: Props & { choices: readonly string[]; names?: Record<string, string>; disabled?: boolean }) {
  const id = useId();
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <select id={id} disabled={disabled} value={value} onChange={(event) => onChange(event.target.value)}>
        {[...new Set([...choices, value])].map((choice) => (
          <option key={choice} value={choice}>
            {names?.[choice ?? ''] ?? choice}
          </option>
        ))}
      </select>
    </div>
  );
}
