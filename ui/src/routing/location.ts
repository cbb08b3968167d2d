import { useLayoutEffect } from 'react';
import { settings } from '../api/settings';
import { createStore, useStore } from '../state/store';

const read = () => ({ path: location.pathname.slice(settings.ContentPath.length), search: location.search });

/** The address below the content path, still encoded: `dc1/services/web`. */
const current = createStore(read());

let leaveQuestion: string | undefined;
const mayLeave = () => leaveQuestion === undefined || confirm(leaveQuestion);

export const useLocation = () => useStore(current);

export const hrefOf = (to: string) => settings.ContentPath + to;

/** Opens a page. `force` skips the question of `useLeaveGuard`. */
export function navigate(to: string, { replace = false, force = false } = {}) {
  if (!force && !mayLeave()) return;
  history[replace ? 'replaceState' : 'pushState'](null, '', hrefOf(to));
  current.set(read());
  if (!replace) scrollTo(0, 0);
}

/** State that is kept in the address, so that it survives a reload and can be sent to a colleague. */
export function useSearchParam(name: string): [string, (value: string) => void] {
  const { search } = useLocation();
  const set = (value: string) => {
    const parameters = new URLSearchParams(location.search);
    if (value) parameters.set(name, value);
    else parameters.delete(name);
    navigate(read().path + (parameters.size ? `?${parameters}` : ''), { replace: true, force: true });
  };
  return [new URLSearchParams(search).get(name) ?? '', set];
}

/** Asks the question, while there is one, before the reader leaves the page. */
export function useLeaveGuard(question: string | undefined) {
  useLayoutEffect(() => {
    leaveQuestion = question;
    return () => {
      leaveQuestion = undefined;
    };
  }, [question]);
}

addEventListener('popstate', () => {
  if (mayLeave()) current.set(read());
  else history.pushState(null, '', hrefOf(current.get().path + current.get().search));
});

addEventListener('beforeunload', (event) => {
  if (leaveQuestion !== undefined) event.preventDefault();
});
