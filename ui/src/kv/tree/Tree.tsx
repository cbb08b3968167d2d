import { type KeyboardEvent, type MouseEvent, useEffect, useMemo, useState } from 'react';
import { useText } from '../messages';
import { findParent } from '../store/names';
import type { Row } from './rows';
import { TreeRow } from './TreeRow';
import type { NameSet } from './useNameSet';
import { rowHeight, useScrolledRows } from './useScrolledRows';

interface Props {
  rows: Row[];
  /** The key or folder that the page shows. */
  current: string;
  open: NameSet;
  selected: NameSet;
  onShow: (name: string) => void;
}

const pageRows = 15;

/**
 * A tree with the keyboard controls of https://www.w3.org/WAI/ARIA/apg/patterns/treeview/. Only the visible rows are
 * rendered.
 */
export function Tree({ rows, current, open, selected, onShow }: Props) {
  const t = useText();
  const [activeName, setActiveName] = useState(current);
  useEffect(() => setActiveName(current), [current]);
  const found = useMemo(() => rows.findIndex((row) => row.name === activeName), [rows, activeName]);
  const active = Math.max(0, found);
  const { ref, positions, onScroll } = useScrolledRows(rows.length, active, rows[found]?.name);

  function moveTo(position: number, isSelecting: boolean) {
    const to = Math.max(0, Math.min(position, rows.length - 1));
    setActiveName(rows[to]?.name ?? '');
    if (isSelecting) selected.add(rows.slice(Math.min(active, to), Math.max(active, to) + 1).map((row) => row.name));
  }

  function onKeyDown(event: KeyboardEvent) {
    const row = rows[active];
    if (!row || event.altKey) return;
    const move = (distance: number) => moveTo(active + distance, event.shiftKey);
    const isOpen = open.names.has(row.name);
    const actions: Record<string, () => void> = {
      ArrowDown: () => move(1),
      ArrowUp: () => move(-1),
      PageDown: () => move(pageRows),
      PageUp: () => move(-pageRows),
      End: () => move(rows.length),
      Home: () => move(-rows.length),
      ArrowRight: () => (isOpen ? move(1) : row.count && open.toggle(row.name)),
      ArrowLeft: () => (isOpen ? open.toggle(row.name) : row.depth > 0 && setActiveName(findParent(row.name))),
      Enter: () => onShow(row.name),
      ' ': () => selected.toggle(row.name),
      Escape: selected.clear,
    };
    if (event.key in actions) event.preventDefault();
    actions[event.key]?.();
  }

  function onClick(event: MouseEvent) {
    const target = event.target as Element;
    const position = Number(target.closest<HTMLElement>('[data-position]')?.dataset.position);
    const row = rows[position];
    if (!row) return;
    moveTo(position, event.shiftKey);
    if (event.shiftKey) return;
    if (event.ctrlKey || event.metaKey || target.closest('.kv-select')) selected.toggle(row.name);
    else if (row.count && (row.name === current || target.closest('.kv-toggle'))) open.toggle(row.name);
    else onShow(row.name);
  }

  return (
    <div
      ref={ref}
      className="kv-tree"
      role="tree"
      tabIndex={0}
      aria-label={t.keys}
      aria-multiselectable
      aria-activedescendant={`kv-row-${active}`}
      onScroll={onScroll}
      onKeyDown={onKeyDown}
      onClick={onClick}
    >
      <div style={{ height: rows.length * rowHeight }}>
        {positions.map((position) => {
          const row = rows[position];
          return (
            row && (
              <TreeRow
                key={row.name}
                row={row}
                position={position}
                isActive={position === active}
                isCurrent={row.name === current}
                isOpen={open.names.has(row.name)}
                isSelected={selected.names.has(row.name)}
              />
            )
          );
        })}
      </div>
    </div>
  );
}
