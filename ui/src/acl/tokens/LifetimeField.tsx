import type { ComponentProps } from 'react';
import { TextField } from '../../design/Fields';
import { isDuration, parseSeconds } from '../../design/syntax';
import { useText } from '../messages';

/** The servers reject a shorter lifetime. */
const secondsMin = 60;

/** The time after which a token expires. An empty field and zero mean that the token never expires. */
export function LifetimeField(field: ComponentProps<typeof TextField>) {
  const t = useText();
  function findFault(text: string) {
    if (!isDuration(text)) return t.badDuration;
    const seconds = parseSeconds(text);
    return seconds > 0 && seconds < secondsMin ? t.shortLifetime : undefined;
  }
  return (
    <TextField {...field} fault={findFault(field.value || '0')} onChange={(value) => field.onChange(value.trim())} />
  );
}
