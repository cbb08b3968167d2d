import { type ReactNode, useState } from 'react';
import { UnlessHidden } from '../live/UnlessHidden';
import { useText } from './messages';

interface Props<T> {
  items: readonly T[];
  getKey: (item: T) => string;
  /** The number of items shown until the user asks for more. */
  first: number;
  empty: string;
  children: (item: T) => ReactNode;
}

const step = 50;

/** A list whose entries differ in height. A long one is shown in steps. */
export function Items<T>({ items, getKey, first, empty, children }: Props<T>) {
  const t = useText();
  const [count, setCount] = useState(first);
  if (items.length === 0)
    return (
      <UnlessHidden isSmall>
        <p className="padded muted">{empty}</p>
      </UnlessHidden>
    );
  return (
    <ul className="items">
      {items.slice(0, count).map((item) => (
        <li key={getKey(item)}>{children(item)}</li>
      ))}
      {items.length > count && (
        <li>
          <button type="button" className="button small" onClick={() => setCount(count + step)}>
            {t.more(items.length - count)}
          </button>
        </li>
      )}
    </ul>
  );
}
