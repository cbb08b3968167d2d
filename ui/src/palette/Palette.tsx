import './palette.css';
import { type KeyboardEvent, useMemo, useState } from 'react';
import { Dialog } from '../design/Dialog';
import { navigate } from '../routing/location';
import { useText } from './messages';
import { rank } from './rank';
import { type Destination, useDestinations } from './useDestinations';

/** As many as fit without scrolling. */
const shownMax = 10;

export function Palette({ dc, onClose }: { dc: string; onClose: () => void }) {
  const t = useText();
  const { destinations, isLoading, hasFailed } = useDestinations(dc);
  const [text, setText] = useState('');
  const [position, setPosition] = useState(0);
  const found = useMemo(() => rank(destinations, text, shownMax), [destinations, text]);
  const selected = found[position];

  function open({ buildPath, name }: Destination) {
    onClose();
    navigate(buildPath(dc, name));
  }

  function onKeyDown(event: KeyboardEvent) {
    // While an input method composes Chinese text, these keys belong to it.
    if (event.nativeEvent.isComposing || !selected) return;
    if (event.key === 'ArrowDown') setPosition((position + 1) % found.length);
    else if (event.key === 'ArrowUp') setPosition((position + found.length - 1) % found.length);
    else if (event.key === 'Enter') open(selected);
    else return;
    event.preventDefault();
  }

  return (
    <Dialog isLight title={t.title} onClose={onClose}>
      <input
        role="combobox"
        aria-label={t.prompt}
        aria-expanded={found.length > 0}
        aria-controls="destinations"
        aria-activedescendant={selected && `destination-${position}`}
        placeholder={t.prompt}
        spellCheck={false}
        value={text}
        onKeyDown={onKeyDown}
        onChange={(event) => {
          setText(event.target.value);
          setPosition(0);
        }}
      />
      <div id="destinations" className="destinations" role="listbox" aria-label={t.title} hidden={found.length === 0}>
        {found.map((destination, index) => (
          <button
            key={`${destination.kind} ${destination.name}`}
            id={`destination-${index}`}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={index === position}
            onClick={() => open(destination)}
          >
            <destination.icon />
            <span className="grow truncate">{destination.name}</span>
            {destination.address && <span className="muted small truncate">{destination.address}</span>}
            <span className="muted small">{t[destination.kind]}</span>
          </button>
        ))}
      </div>
      {hasFailed && <p className="notice warning">{t.incomplete}</p>}
      <p className="muted small" role="status" aria-busy={isLoading}>
        {isLoading ? t.loading : found.length > 0 ? t.keys : t.nothing(dc)}
      </p>
    </Dialog>
  );
}
