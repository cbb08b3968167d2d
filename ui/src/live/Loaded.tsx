import { CloudOff, KeyRound, SearchX } from 'lucide-react';
import type { ReactNode } from 'react';
import { classifyFailure, formatError, isUnknownToken } from '../api/ApiError';
import { Empty } from '../design/Empty';
import { openTokenDialog } from '../signin/session';
import type { Live } from './follow';
import { useText } from './messages';
import { refresh } from './queries';
import { formatPermissions, ShownResponse, UnlessHidden } from './UnlessHidden';

interface Props<T> {
  live: Live<T>;
  /** Shown for a 404. */
  missing?: ReactNode;
  children: (data: T) => ReactNode;
}

/** Shows the result of a query. Until there is a result, it shows a loading indicator or the error. */
export function Loaded<T>({ live, missing, children }: Props<T>) {
  const t = useText();
  if (live.data === undefined) return live.error ? <Failed error={live.error} /> : <Loading />;
  const isEmpty = live.data === null || (Array.isArray(live.data) && live.data.length === 0);
  return (
    <ShownResponse value={live}>
      {live.isFiltered && !isEmpty && (
        <p className="notice">
          {t.filtered} {live.needs && t.needs(formatPermissions(live.needs.resources))}
        </p>
      )}
      {live.data === null ? (
        <UnlessHidden>{missing ?? <Empty icon={SearchX} title={t.missing} />}</UnlessHidden>
      ) : (
        children(live.data)
      )}
    </ShownResponse>
  );
}

export function Loading() {
  return (
    <div className="loading" role="status" aria-busy="true">
      {useText().loading}
    </div>
  );
}

export function Failed({ error }: { error: unknown }) {
  const t = useText();
  const failure = classifyFailure(error);
  return (
    <Empty icon={failure === 'denied' ? KeyRound : CloudOff} title={t[failure]}>
      <p>{isUnknownToken(error) ? t.unknownToken : t[`${failure}Advice`]}</p>
      <pre>{formatError(error)}</pre>
      {failure === 'denied' ? (
        <button type="button" className="button primary" onClick={openTokenDialog}>
          {t.enterToken}
        </button>
      ) : (
        <button type="button" className="button" onClick={refresh}>
          {t.retry}
        </button>
      )}
    </Empty>
  );
}
