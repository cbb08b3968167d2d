import { SearchX } from 'lucide-react';
import { useDeferredValue, useLayoutEffect, useMemo, useState } from 'react';
import { Empty } from '../../design/Empty';
import { SearchField } from '../../design/Filters';
import { navigate } from '../../routing/location';
import { paths } from '../../routing/paths';
import { Actions } from '../actions/Actions';
import { useText } from '../messages';
import { outermost, shownFoldersIn } from '../store/names';
import { searchRows, treeRows } from './rows';
import { Tree } from './Tree';
import { useNameSet } from './useNameSet';
import { ValueSearch } from './ValueSearch';

/** The tree with its search field and the actions on selected rows. */
export function TreePanel({ dc, keys, current }: { dc: string; keys: string[]; current: string }) {
  const t = useText();
  const [typed, setTyped] = useState('');
  const search = useDeferredValue(typed.trim());
  const [searchesValues, setSearchesValues] = useState(false);
  const open = useNameSet();
  const selected = useNameSet();
  useLayoutEffect(() => open.add(shownFoldersIn(current)), [open.add, current]);
  const rows = useMemo(
    () => (search ? searchRows(keys, search) : treeRows(keys, open.names)),
    [keys, search, open.names],
  );
  const names = useMemo(() => outermost(selected.names), [selected.names]);

  function showFirstMatch() {
    // The rows on the screen may still belong to an earlier search text.
    const first = typed.trim() && searchRows(keys, typed.trim())[0];
    if (first) navigate(paths.key(dc, first.name));
  }

  return (
    <section className="card kv-browser" aria-label={t.keys}>
      <header className="row">
        <SearchField label={t.search} value={typed} onChange={setTyped} onEnter={showFirstMatch} />
      </header>
      {rows.length === 0 ? (
        <Empty icon={SearchX} title={t.noMatch} />
      ) : (
        <Tree
          key={search}
          rows={rows}
          current={current}
          open={open}
          selected={selected}
          onShow={(name) => navigate(paths.key(dc, name))}
        />
      )}
      {searchesValues && <ValueSearch dc={dc} text={search} onClose={() => setSearchesValues(false)} />}
      <footer className="stack tight small">
        {search && (
          <button type="button" className="button small" onClick={() => setSearchesValues(true)}>
            {t.searchValues}
          </button>
        )}
        <div className="row">
          <span className="grow muted" role="status">
            {names.length > 0 ? t.selected(names.length) : t.keyCount((search ? rows : keys).length)}
          </span>
          {names.length > 0 ? (
            <button type="button" className="button small" onClick={selected.clear}>
              {t.selectNone}
            </button>
          ) : (
            <button
              type="button"
              className="button small"
              title={t.selectHint}
              onClick={() => selected.add(rows.map((row) => row.name))}
            >
              {t.selectAll}
            </button>
          )}
        </div>
        {names.length > 0 && <Actions dc={dc} names={names} onDone={selected.clear} />}
      </footer>
    </section>
  );
}
