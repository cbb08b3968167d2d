import './kv.css';
import { Plus, Upload } from 'lucide-react';
import { lazy, Suspense, useState } from 'react';
import { withQuery } from '../api/url';
import { Page } from '../design/Page';
import { WithKeyHistory } from '../journal/WithKeyHistory';
import { Loaded, Loading } from '../live/Loaded';
import { Link } from '../routing/Link';
import { useSearchParam } from '../routing/location';
import { paths } from '../routing/paths';
import { ActionDialog, pendingAction } from './actions/ActionDialog';
import { LiveChanges } from './changes/LiveChanges';
import { FolderPanel } from './FolderPanel';
import { useText } from './messages';
import { asFolder, buildApiPath, extractLastPart, findParent, fitsInPath, shownFoldersIn } from './store/names';
import { TreePanel } from './tree/TreePanel';
import { useKeys } from './useKeys';

// These panels load lazily, because they import the editor and the parsers.
const KeyPanel = lazy(() => import('./editor/KeyPanel'));
const NewKeyPanel = lazy(() => import('./editor/NewKeyPanel'));

/** The tree beside a folder (`a/`), a key (`a/b/edit`) or the form for a new key (`a/create`). */
export default function KvPage({ dc, rest }: { dc: string; rest: string }) {
  const t = useText();
  const { view, name } = parsePlace(useSearchParam('path')[0] || rest);
  const { live, keys } = useKeys(dc);
  // Changing the token clears the key list, and the new token may be denied access to it. An open editor must stay
  // mounted to keep its unsaved text.
  const [wasListed, setListed] = useState(false);
  if (!wasListed && live.data !== undefined) setListed(true);
  const keepsEditor = wasListed && view !== 'folder';
  const folder = view === 'key' ? findParent(name) : name;
  const crumbs = ['', ...shownFoldersIn(findParent(name))].map((it) => ({
    label: it ? extractLastPart(it).slice(0, -1) || '/' : t.title,
    to: paths.key(dc, it),
  }));
  const actions = (
    <>
      <Link className={`button ${view === 'folder' ? 'primary' : ''}`} to={paths.kv(dc, `${folder}create`)}>
        <Plus />
        {t.newKey}
      </Link>
      <button type="button" className="button" onClick={() => pendingAction.set({ kind: 'import', names: [folder] })}>
        <Upload />
        {t.import}
      </button>
    </>
  );
  const http = withQuery(buildApiPath(name), { dc, keys: view !== 'key', raw: view === 'key' });

  return (
    <Page
      title={extractLastPart(name) || t.title}
      crumbs={name ? crumbs : [{ label: dc, to: paths.section(dc, 'overview') }]}
      actions={actions}
      question={fitsInPath(name) ? { http } : undefined}
    >
      <Loaded live={live.data === null || keepsEditor ? { ...live, data: keys } : live}>
        {() => (
          <div className={`kv-panels shows-${view}`}>
            {keys.length > 0 && <TreePanel dc={dc} keys={keys} current={name} />}
            <div className="stack grow">
              <Suspense key={name} fallback={<Loading />}>
                {view === 'folder' && (
                  <WithKeyHistory dc={dc} name={name} recurse>
                    <FolderPanel dc={dc} keys={keys} folder={name} />
                    <LiveChanges key={name} dc={dc} prefix={name} />
                  </WithKeyHistory>
                )}
                {view === 'key' && (
                  <WithKeyHistory dc={dc} name={name}>
                    <KeyPanel dc={dc} name={name} />
                  </WithKeyHistory>
                )}
                {view === 'new' && <NewKeyPanel dc={dc} folder={name} />}
              </Suspense>
            </div>
          </div>
        )}
      </Loaded>
      <ActionDialog dc={dc} current={name} />
    </Page>
  );
}

function parsePlace(rest: string) {
  if (rest.endsWith('/edit')) return { view: 'key', name: findParent(rest).slice(0, -1) } as const;
  if (extractLastPart(rest) === 'create') return { view: 'new', name: findParent(rest) } as const;
  return { view: 'folder', name: asFolder(rest) } as const;
}
