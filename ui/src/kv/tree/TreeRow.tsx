import { ChevronDown, ChevronRight, FileText, Square, SquareCheck } from 'lucide-react';
import { formatNumber } from '../../i18n/format';
import type { Row } from './rows';
import { rowHeight } from './useScrolledRows';

interface Props {
  row: Row;
  position: number;
  isActive: boolean;
  isCurrent: boolean;
  isOpen: boolean;
  isSelected: boolean;
}

/** Deeper rows are not indented further, so that their names stay visible. */
const indentsMax = 8;

/** `Tree` handles the mouse and keyboard events of all rows. */
export function TreeRow({ row, position, isActive, isCurrent, isOpen, isSelected }: Props) {
  const { name, label, depth, count } = row;
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the focus stays on the tree, with aria-activedescendant.
    <div
      role="treeitem"
      id={`kv-row-${position}`}
      data-position={position}
      className={isActive ? 'is-active' : undefined}
      title={name}
      aria-label={name}
      aria-level={depth + 1}
      aria-selected={isSelected}
      aria-current={isCurrent}
      aria-expanded={count === undefined ? undefined : isOpen}
      style={{ top: position * rowHeight, height: rowHeight }}
    >
      <span className="kv-select">{isSelected ? <SquareCheck /> : <Square />}</span>
      <span className="kv-toggle" style={{ marginLeft: 14 * Math.min(depth, indentsMax) }}>
        {count === undefined ? <FileText /> : isOpen ? <ChevronDown /> : <ChevronRight />}
      </span>
      <span className="grow truncate">{label}</span>
      {count !== undefined && <span className="muted small kv-count" data-count={formatNumber(count)} />}
    </div>
  );
}
