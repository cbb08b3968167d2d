import { CloudOff, KeyRound, SearchX } from 'lucide-react';
import type { ReactNode } from 'react';
import { classifyFailure, formatError } from '../api/ApiError';
import { Empty } from '../design/Empty';
import { openTokenDialog } from '../signin/session';
import type { Live } from './follow';
import { useText } from './messages';
import { refresh } from './queries';

interface Props<T> {
  live: Live<T>;
  /** Shown for a 404. */
  missing?: ReactNode;
  children: (data: T) => ReactNode;
}

/** Shows the result of a query. Until there is a result, it shows a loading indicator or the error. */
export function Loaded<T>({ live, missing, children }: Props<T>) {
  const t = useText();
  if (live.data === null && live.isFiltered) return <NothingVisible />;
  if (live.data === null) return missing ?? <Empty icon={SearchX} title={t.missing} />;
  if (live.data === undefined) return live.error ? <Failed error={live.error} /> : <Loading />;
  return (
    <>
      {live.isFiltered && <p className="notice">{t.filtered}</p>}
      {children(live.data)}
    </>
  );
}

export function Loading() {
  return (
    <div className="loading" role="status" aria-busy="true">
      {useText().loading}
    </div>
  );
}

/** Shown when ACLs may have hidden all results, so that the user does not assume that nothing exists or fails. */
export function NothingVisible() {
  const t = useText();
  return (
    <Empty icon={KeyRound} title={t.nothingVisible}>
      <p>{t.nothingVisibleAdvice}</p>
      <button type="button" className="button primary" onClick={openTokenDialog}>
        {t.enterToken}
      </button>
    </Empty>
  );
}

export function Failed({ error }: { error: unknown }) {
  const t = useText();
  const failure = classifyFailure(error);
  return (
    <Empty icon={failure === 'denied' ? KeyRound : CloudOff} title={t[failure]}>
      <p>{t[`${failure}Advice`]}</p>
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
