import { classifyFailure, formatError, Interruption, isUnknownToken } from '../api/ApiError';
import { useText } from './messages';

/** Why an action failed, and what to do about it. */
export function ActionError({ error }: { error: unknown }) {
  const t = useText();
  if (error instanceof Interruption)
    return (
      <p className="notice warning" role="alert">
        {error.message}
      </p>
    );
  const failure = classifyFailure(error);
  return (
    <div className="notice critical" role="alert">
      <strong>{t[failure]}</strong> {isUnknownToken(error) ? t.unknownToken : t[`${failure}Advice`]}
      <p className="mono">{formatError(error)}</p>
    </div>
  );
}
