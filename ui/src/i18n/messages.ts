import { preference } from '../state/preferences';
import { useStore } from '../state/store';

export const language = preference(
  'language',
  ['en', 'zh'],
  globalThis.navigator?.language.startsWith('zh') ? 'zh' : 'en',
);

type Messages = Record<string, string | ((...values: never[]) => string)>;

/**
 * Declares the texts of a feature and returns the hook that gives them in the reader's language.
 * The compiler rejects a translation that lacks a text or has one too many.
 */
export function defineMessages<T extends Messages>(en: T, zh: NoInfer<T>): () => T {
  return function useMessages() {
    return useStore(language) === 'zh' ? zh : en;
  };
}
