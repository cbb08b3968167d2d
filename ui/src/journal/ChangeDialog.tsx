import '../kv/editor/editor.css';
import { useCallback, useState } from 'react';
import { Dialog } from '../design/Dialog';
import { Diff } from '../kv/editor/Diff';
import { type Content, isSameContent } from '../kv/store/entry';
import { Loaded } from '../live/Loaded';
import { useResponse } from '../live/useResponse';
import { Author, describeSubject } from './EventRow';
import { isOfEntry, type JournalEvent, readVersions } from './journal';
import { Moment } from './Moment';
import { useText } from './messages';
import { RestoreEntry, RestoreKey } from './Restore';

/** Shows what an event changed. For a KV entry or a config entry, the user can restore the previous version. */
export default function ChangeDialog({ dc, event, onClose }: { dc: string; event: JournalEvent; onClose: () => void }) {
  const t = useText();
  const versions = useResponse(useCallback(() => readVersions(dc, event), [dc, event]));
  const [content, setContent] = useState<Content>();
  const Restore = event.Kind === 'key' ? RestoreKey : isOfEntry(event) ? RestoreEntry : undefined;
  if (Restore && content) return <Restore dc={dc} name={event.Name} content={content} onClose={onClose} />;
  return (
    <Dialog title={`${t[event.Kind]} ${describeSubject(dc, event).label}`} isWide isLight onClose={onClose}>
      <p className="row muted small">
        <Moment time={event.Time} />
        <Author event={event} />
        <code>{event.AccessorID}</code>
      </p>
      <Loaded live={versions} missing={<p className="notice">{t.forgotten}</p>}>
        {({ before, after }) => (
          <>
            <Diff title={t[event.Action]} before={before} after={after ?? { value: '', flags: before?.flags ?? '0' }} />
            {event.Kind === 'key' && before && after && isSameContent(before, after) && (
              <p className="muted">{t.onlyOtherFields}</p>
            )}
            {Restore && before && (
              <footer className="row">
                <button type="button" className="button primary" onClick={() => setContent(before)}>
                  {t.restoreBefore}
                </button>
              </footer>
            )}
          </>
        )}
      </Loaded>
    </Dialog>
  );
}
