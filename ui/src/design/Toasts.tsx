import { signOuts } from '../api/token';
import { createStore, useStore } from '../state/store';

const shownMax = 3;
const shownMilliseconds = 6000;

const toasts = createStore<{ id: number; text: string; tone: string }[]>([]);
let lastId = 0;

signOuts.subscribe(() => toasts.set([]));

/** Reports the outcome of an action for a few seconds. */
export function toast(text: string, tone: 'passing' | 'critical' = 'passing') {
  const id = ++lastId;
  toasts.set([...toasts.get(), { id, text, tone }].slice(-shownMax));
  setTimeout(() => toasts.set(toasts.get().filter((shown) => shown.id !== id)), shownMilliseconds);
}

export function Toasts() {
  return (
    <div className="toasts stack tight" role="log">
      {useStore(toasts).map(({ id, text, tone }) => (
        <p key={id} className={`notice ${tone}`}>
          {text}
        </p>
      ))}
    </div>
  );
}
