import { createStore, type Store } from './store';

export function recall(name: string): string | null {
  try {
    return localStorage.getItem(`praetor.${name}`);
  } catch {
    // The browser's policy forbids storage, so nothing was stored.
    return null;
  }
}

/** Stores a value in the browser; null removes it. */
export function remember(name: string, value: string | null) {
  try {
    if (value === null) localStorage.removeItem(`praetor.${name}`);
    else localStorage.setItem(`praetor.${name}`, value);
  } catch {
    // The browser's policy forbids storage. The value then lasts as long as the tab.
  }
}

/** One of a few choices, kept between visits. */
export function preference<T extends string>(name: string, choices: readonly T[], initial: T): Store<T> {
  const store = createStore(choices.find((choice) => choice === recall(name)) ?? initial);
  store.subscribe(() => remember(name, store.get()));
  return store;
}
