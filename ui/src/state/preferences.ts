import { createStore, type Store } from './store';

/** `sessionStorage` belongs to one tab, and survives its reload. */
type Place = 'localStorage' | 'sessionStorage';

export function recall(name: string, place: Place = 'localStorage'): string | null {
  try {
    return globalThis[place].getItem(`praetor.${name}`);
  } catch {
    // The browser's policy forbids storage, so nothing was stored.
    return null;
  }
}

/** The names in `localStorage` that start with the prefix. */
export function listNames(prefix: string): string[] {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(`praetor.${prefix}`));
    return keys.map((key) => key.slice('praetor.'.length));
  } catch {
    // The browser's policy forbids storage, so nothing was stored.
    return [];
  }
}

/** Stores a value in the browser; null removes it. */
export function remember(name: string, value: string | null, place: Place = 'localStorage') {
  try {
    if (value === null) globalThis[place].removeItem(`praetor.${name}`);
    else globalThis[place].setItem(`praetor.${name}`, value);
  } catch {
    // The browser's policy forbids storage. The value then lasts as long as the tab.
  }
}

/** A setting with a fixed set of choices, which the browser stores between visits. */
export function preference<T extends string>(name: string, choices: readonly T[], initial: T): Store<T> {
  const store = createStore(choices.find((choice) => choice === recall(name)) ?? initial);
  store.subscribe(() => remember(name, store.get()));
  return store;
}
