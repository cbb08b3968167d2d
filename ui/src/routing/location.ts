import { useLayoutEffect } from 'react';
import { settings } from '../api/settings';
import { createStore, useStore } from '../state/store';

const read = () => ({ path: location.pathname.slice(settings.ContentPath.length), search: location.search });

/** The location relative to the content path, still URL-encoded. For example, `dc1/services/web`. */
const current = createStore(read());

let leaveQuestion: string | undefined;
const mayLeave = () => leaveQuestion === undefined || confirm(leaveQuestion);

export const useLocation = () => useStore(current);

export const toHref = (to: string) => settings.ContentPath + to;

/** Opens a page. `force` skips the confirmation prompt of `useLeaveGuard`. */
export function navigate(to: string, { replace = false, force = false } = {}) {
  if (!force && !mayLeave()) return;
  history[replace ? 'replaceState' : 'pushState'](null, '', toHref(to));
  current.set(read());
  if (!replace) scrollTo(0, 0);
}

/** State that is stored in the URL, so that it survives a reload and can be shared. */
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

/** While `question` is set, the user must confirm before leaving the page. */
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
  else history.pushState(null, '', toHref(current.get().path + current.get().search));
});

addEventListener('beforeunload', (event) => {
  if (leaveQuestion !== undefined) event.preventDefault();
});
