import { preference } from '../state/preferences';
import { useStore } from '../state/store';

export const language = preference(
  'language',
  ['en', 'zh'],
  globalThis.navigator?.language.startsWith('zh') ? 'zh' : 'en',
);

type Messages = Record<string, string | ((...values: never[]) => string)>;

/**
 * Declares the messages of a feature, and returns a hook that provides them in the user's language. The compiler
 * rejects a translation with a missing or extra message.
 */
export function defineMessages<T extends Messages>(en: T, zh: NoInfer<T>): () => T {
  return function useMessages() {
    return useStore(language) === 'zh' ? zh : en;
  };
}
