import { SearchX } from 'lucide-react';
import { useState } from 'react';
import { useWritePermission } from '../../acl/objects/mayWrite';
import { KeyAccess } from '../../acl/tokens/KeyAccess';
import { classifyFailure, isUnknownToken } from '../../api/ApiError';
import { settings } from '../../api/settings';
import { token } from '../../api/token';
import { Card } from '../../design/Card';
import { Empty } from '../../design/Empty';
import { Properties } from '../../design/Properties';
import { formatBytes, formatDateWithSeconds } from '../../i18n/format';
import { Failed, Loading } from '../../live/Loaded';
import { Readers } from '../../readers/Readers';
import { useLeaveGuard } from '../../routing/location';
import { useStore } from '../../state/store';
import { Actions } from '../actions/Actions';
import { measureDecodedSize } from '../store/bytes';
import { type Content, type Entry, isSameContent } from '../store/entry';
import { isFolder, isGarbled } from '../store/names';
import { Diff } from './Diff';
import { LockCard } from './LockCard';
import { useText } from './messages';
import { SaveDialog } from './SaveDialog';
import { useEntry } from './useEntry';
import { ValueForm } from './ValueForm';

/** Shows a key's value, with live updates until the user edits it. */
export default function KeyPanel({ dc, name }: { dc: string; name: string }) {
  const t = useText();
  const [{ data: entry, error }, show] = useEntry(dc, name);
  const [draft, setDraft] = useState<{ base: Entry; content: Content; original?: Entry }>();
  const [review, setReview] = useState<{ problem: string }>();
  const mayWrite = useWritePermission(dc, 'key', name);
  const secret = useStore(token);
  useLeaveGuard(draft && t.leave);

  const base = draft?.base ?? entry;
  // A draft outlasts an expired token, but it shows stored data that another token may not be allowed to read.
  if (classifyFailure(error) === 'denied' && !isUnknownToken(error)) return <Failed error={error} />;
  if (base === undefined) return error ? <Failed error={error} /> : <Loading />;
  if (base === null)
    return (
      <div className="card">
        <Empty icon={SearchX} title={t.missing}>
          {isGarbled(name) ? t.garbled : t.missingAdvice}
        </Empty>
      </div>
    );

  /** After a conflict, the edit continues on their version, which stays visible for merging. */
  function endReview(theirs?: Entry) {
    setReview(undefined);
    if (theirs) setDraft((it) => it && { ...it, base: theirs, original: it.original ?? it.base });
  }

  function finish(stored: Entry | null) {
    show(stored);
    setDraft(undefined);
  }
  return (
    <>
      <Card
        title={t.value}
        aside={
          draft ? (
            <span className="badge warning">{t.unsaved}</span>
          ) : !mayWrite ? (
            <span className="badge">{t.readOnly}</span>
          ) : (
            !isFolder(name) && <Actions dc={dc} names={[name]} />
          )
        }
      >
        <ValueForm
          name={name}
          content={draft?.content ?? base}
          original={base.value}
          isReadOnly={!mayWrite && !draft}
          canSave={Boolean(draft)}
          onChange={(content) => setDraft(isSameContent(content, base) ? undefined : { ...draft, base, content })}
          onDiscard={draft && (() => setDraft(undefined))}
          onReview={(problem) => setReview({ problem })}
        />
      </Card>
      {draft?.original && (
        <div className="card padded">
          <Diff title={t.theirChange} before={draft.original} after={draft.base} />
        </div>
      )}
      {!review && entry !== undefined && entry?.index !== base.index && (
        <p className="notice warning" role="alert">
          {t.changedMeanwhile}
        </p>
      )}
      <Readers kind="key" name={name} />
      {entry?.session && <LockCard key={entry.session} dc={dc} id={entry.session} />}
      {entry && (
        <Card title={t.details}>
          <Properties
            properties={{
              [t.key]: <code>{name}</code>,
              [t.size]: formatBytes(measureDecodedSize(entry.value)),
              [t.modifyIndex]: entry.index,
              ...(entry.expiresAt && { [t.expires]: formatDateWithSeconds(entry.expiresAt) }),
              ...(entry.session ? { [t.lockIndex]: entry.lockIndex } : { [t.lock]: t.notLocked }),
            }}
          />
        </Card>
      )}
      {settings.AclsEnabled && <KeyAccess key={secret} dc={dc} name={name} />}
      {review && draft && (
        <SaveDialog
          dc={dc}
          name={name}
          base={draft.base}
          content={draft.content}
          {...review}
          onDone={finish}
          onClose={endReview}
        />
      )}
    </>
  );
}
