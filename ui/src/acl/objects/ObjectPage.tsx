import { type ReactNode, use, useState } from 'react';
import { isMissingToken } from '../../api/ApiError';
import { requestJson } from '../../api/client';
import { token } from '../../api/token';
import { path, withQuery } from '../../api/url';
import { formatVersion, useOverwriteGuard } from '../../conflicts/useOverwriteGuard';
import { Page } from '../../design/Page';
import { toast } from '../../design/Toasts';
import { WithHistory } from '../../journal/WithHistory';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { navigate, useLeaveGuard } from '../../routing/location';
import { paths } from '../../routing/paths';
import type { Kind } from '../kinds';
import { useText } from '../messages';
import { isBuiltIn } from '../names';
import type { AclObject } from '../types';
import { toRequestBody } from './body';
import { DeleteButton } from './DeleteButton';
import { MayWrite } from './mayWrite';
import { ObjectForm } from './ObjectForm';

/** Identifies the object to show. Without an ID, the page shows the form for a new object. */
export interface Place {
  dc: string;
  id?: string;
}

interface Props<T> extends Place {
  kind: Kind<T>;
  blank: T;
  /** Throws if the object must not be created. */
  beforeCreate?: (value: T) => Promise<void>;
  /** The parent page. The default is the list of objects of this kind. */
  buildParentCrumb?: (object: T) => { label: string; to: string };
  /** Buttons for actions other than save and delete. */
  actions?: (stored: T) => ReactNode;
  /** Cards beside the form. */
  aside?: (stored: T) => ReactNode;
  /** The fields of the form. */
  children: (value: T, change: (changes: Partial<T>) => void) => ReactNode;
}

export function ObjectPage<T extends AclObject>({ id, ...props }: Props<T>) {
  return id ? <Existing {...props} id={id} /> : <New {...props} />;
}

function New<T extends AclObject>({ dc, kind, blank, beforeCreate, buildParentCrumb, children }: Props<T>) {
  const t = useText();
  const [draft, setDraft] = useState<T>();
  const value = draft ?? blank;
  useLeaveGuard(draft ? t.leave : undefined);

  async function create() {
    await beforeCreate?.(value);
    const created = await requestJson<T>('PUT', `/v1/acl/${kind.one}`, { query: { dc }, body: toRequestBody(value) });
    toast(t.saved(kind.getName(created)));
    navigate(paths.aclObject(dc, kind.many, kind.getId(created)), { replace: true, force: true });
    scrollTo(0, 0);
  }

  return (
    <Page
      title={t.new(t[kind.one])}
      summary={t[`${kind.one}-purpose`]}
      crumbs={[buildParentCrumb?.(value) ?? { label: t[kind.many], to: paths.aclList(dc, kind.many) }]}
    >
      <ObjectForm action={t.create} onSave={create}>
        {children(value, (changes) => setDraft({ ...value, ...changes }))}
      </ObjectForm>
    </Page>
  );
}

/** The form shows live updates until the user edits it. The draft is kept if the user's token expires. */
function Existing<T extends AclObject>({
  dc,
  id,
  kind,
  buildParentCrumb,
  actions,
  aside,
  children,
}: Props<T> & { id: string }) {
  const t = useText();
  const target = path`/v1/acl/${kind.one}/${id}`;
  const [live, show] = useStored<T>(dc, target);
  const [edit, setEdit] = useState<{ base: T; draft: T }>();
  const draft = edit?.draft;
  const guard = useOverwriteGuard();
  useLeaveGuard(draft && t.leave);
  const stored = live.data;
  const parent = (stored && buildParentCrumb?.(stored)) ?? { label: t[kind.many], to: paths.aclList(dc, kind.many) };

  async function save(value: T) {
    const body = toRequestBody(value);
    const theirs = await requestJson<T>('GET', target, { query: { dc } });
    guard.check({
      base: formatVersion(edit?.base),
      theirs: formatVersion(theirs),
      mine: formatVersion(JSON.parse(body)),
    });
    const saved = await requestJson<T>('PUT', target, { query: { dc }, body });
    show(saved);
    // Keep what the user typed during the request as a draft of the saved object.
    setEdit((latest) => (latest && latest.draft !== value ? { ...latest, base: saved } : undefined));
    toast(t.saved(kind.getName(value)));
  }

  function discard() {
    setEdit(undefined);
    guard.reset();
  }

  return (
    <Page
      title={stored ? kind.getName(stored) : t[kind.one]}
      badges={isBuiltIn(id) && <span className="badge accent">{t.builtIn}</span>}
      crumbs={[parent]}
      actions={
        use(MayWrite) &&
        stored && (
          <>
            {actions?.(stored)}
            {!isBuiltIn(id) && !('SecretID' in stored && stored.SecretID === token.get()) && (
              <DeleteButton dc={dc} kind={kind} object={stored} returnTo={parent.to} />
            )}
          </>
        )
      }
      question={{ http: withQuery(target, { dc }) }}
    >
      <WithHistory dc={dc} of={{ kind: kind.one, name: id }}>
        <Loaded live={edit && stored === null ? { data: edit.base } : live}>
          {(current) => (
            <div className="columns acl-columns">
              <ObjectForm
                action={t.save}
                onSave={draft && stored ? () => save(draft) : undefined}
                onDiscard={draft && discard}
              >
                {children(draft ?? current, (changes) =>
                  setEdit({ base: edit?.base ?? current, draft: { ...(draft ?? current), ...changes } }),
                )}
                {edit && !guard.notice && formatVersion(edit.base) !== formatVersion(stored) && (
                  <p className="notice warning" role="alert">
                    {stored ? t.changedMeanwhile : t.deletedMeanwhile}
                  </p>
                )}
                {guard.notice}
              </ObjectForm>
              {aside && stored && <div className="stack">{aside(current)}</div>}
            </div>
          )}
        </Loaded>
      </WithHistory>
    </Page>
  );
}

/** A blocking query would miss that a linked policy or role was deleted. */
const pollSeconds = 2;

/** Watches an object. The returned function shows a saved value until the query's result changes. */
function useStored<T>(dc: string, target: string) {
  const live = useLive<T>(target, { dc, stale: false }, pollSeconds);
  const [saved, setSaved] = useState<{ data: T; replaces: unknown }>();
  const read = isMissingToken(live.error) ? { data: null } : live;
  return [saved?.replaces === live ? saved : read, (data: T) => setSaved({ data, replaces: live })] as const;
}
