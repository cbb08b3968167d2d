import { Search, SearchX } from 'lucide-react';
import { Link } from '../routing/Link';
import { useLocation } from '../routing/location';
import { Empty } from './Empty';
import { useText } from './messages';

interface Props {
  label: string;
  value: string;
  onChange: (value: string) => void;
}

/** A longer menu would be unreadable. The user can search for the other choices. */
const choicesMax = 300;

/** The search field of a page. The `/` key moves the focus to it. */
export function SearchField({ label, value, onChange, onEnter }: Props & { onEnter?: () => void }) {
  return (
    <div className="search">
      <Search />
      <input
        type="search"
        aria-label={label}
        aria-keyshortcuts="/"
        placeholder={label}
        value={value}
        onChange={(event) => onChange(event.target.value)}
        onKeyDown={(event) => event.key === 'Enter' && !event.nativeEvent.isComposing && onEnter?.()}
      />
    </div>
  );
}

export function Filter({
  label,
  value,
  onChange,
  choices,
  names,
  unset,
}: Props & { choices: readonly string[]; names?: Map<string, string>; unset?: string }) {
  const t = useText();
  const offered = [...new Set([...choices.slice(0, choicesMax), value])].filter(Boolean);
  if (offered.length === 0) return null;
  return (
    <select
      className={`filter ${value && 'is-set'}`}
      aria-label={label}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    >
      <option value="">{unset ?? t.all(label)}</option>
      {offered.map((choice) => (
        <option key={choice} value={choice}>
          {names?.get(choice) ?? choice}
        </option>
      ))}
    </select>
  );
}

export function NoMatch() {
  const t = useText();
  return (
    <Empty icon={SearchX} title={t.noMatch}>
      <Link className="button" to={useLocation().path}>
        {t.clearFilters}
      </Link>
    </Empty>
  );
}
