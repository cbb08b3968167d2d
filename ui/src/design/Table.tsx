import { ArrowDown, ArrowUp } from 'lucide-react';
import { type ReactNode, useMemo, useSyncExternalStore } from 'react';
import { useSearchParam } from '../routing/location';
import { useSteadyRows } from './useSteadyRows';
import { useVisibleRows } from './useVisibleRows';

export interface Column<T> {
  id: string;
  title: string;
  cell: (row: T) => ReactNode;
  /** Makes the column sortable. */
  compare?: (a: T, b: T) => number;
  width?: number | string;
  /** Leaves the column out on phones (`wide`), or on tablets too (`desktop`). */
  only?: 'wide' | 'desktop';
}

interface Props<T> {
  label: string;
  rows: readonly T[];
  columns: Column<T>[];
  getKey: (row: T) => string;
  /** The ID of the default sort column. */
  sortedBy?: string;
}

const phone = matchMedia('(width < 760px)');

function watchPhone(listener: () => void) {
  phone.addEventListener('change', listener);
  return () => phone.removeEventListener('change', listener);
}

/** On a phone a row has two lines and no columns. */
const useIsPhone = () => useSyncExternalStore(watchPhone, () => phone.matches);

/** A table of any length. Only the rows near the viewport are rendered. The sort order is stored in the URL. */
export function Table<T>({ label, rows, columns, getKey, sortedBy }: Props<T>) {
  const isPhone = useIsPhone();
  const [chosen, setSort] = useSearchParam('sort');
  const [id, direction] = (chosen || sortedBy || '').split(':');
  const compare = columns.find((column) => column.id === id)?.compare;
  const isDescending = direction === 'desc';
  const sorted = compare ? rows.toSorted(isDescending ? (a, b) => compare(b, a) : compare) : rows;
  return (
    <table className="table" aria-label={label} aria-rowcount={rows.length + 1}>
      <thead>
        <tr aria-rowindex={1}>
          {columns.map((column) => (
            <th
              key={column.id}
              className={chooseClass(column)}
              style={{ width: isPhone ? undefined : column.width }}
              aria-sort={column.id === id ? (isDescending ? 'descending' : 'ascending') : undefined}
            >
              {column.compare ? (
                <button
                  type="button"
                  onClick={() => setSort(column.id === id && !isDescending ? `${id}:desc` : column.id)}
                >
                  {column.title}
                  {column.id === id && (isDescending ? <ArrowDown /> : <ArrowUp />)}
                </button>
              ) : (
                column.title
              )}
            </th>
          ))}
        </tr>
      </thead>
      <Rows rows={sorted} columns={columns} getKey={getKey} />
    </table>
  );
}

/** This is a separate component so that scrolling does not sort the rows again. */
function Rows<T>({ rows, columns, getKey }: Omit<Props<T>, 'label'>) {
  const rowHeight = useIsPhone() ? 64 : 44;
  const { ref, start, end, before, after } = useVisibleRows<HTMLTableSectionElement>(rows.length, rowHeight);
  const keys = useMemo(() => rows.map(getKey), [rows, getKey]);
  useSteadyRows(ref, keys, rowHeight);
  return (
    <tbody ref={ref}>
      {before > 0 && <tr style={{ height: before }} />}
      {rows.slice(start, end).map((row, offset) => (
        <tr key={getKey(row)} aria-rowindex={start + offset + 2} style={{ height: rowHeight }}>
          {columns.map((column) => (
            <td key={column.id} className={chooseClass(column)}>
              {column.cell(row)}
            </td>
          ))}
        </tr>
      ))}
      {after > 0 && <tr style={{ height: after }} />}
    </tbody>
  );
}

const chooseClass = ({ only }: { only?: string }) => only && `${only}-only`;
