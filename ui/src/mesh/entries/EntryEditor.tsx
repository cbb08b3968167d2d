import { useState } from 'react';
import { formatError, Interruption } from '../../api/ApiError';
import { requestJson } from '../../api/client';
import { path } from '../../api/url';
import { Card } from '../../design/Card';
import { Confirm } from '../../design/Confirm';
import { CodeEditor } from '../../editor/CodeEditor';
import { languages } from '../../editor/languages';
import { navigate, useLeaveGuard } from '../../routing/location';
import { meshPath } from '../meshPath';
import { type ConfigEntry, nameOfEntry, textOfEntry } from './entry';
import { useText } from './messages';
import { SaveEntry } from './SaveEntry';

/** Shows live updates until the user edits the config entry. An entry without an index is a template for a new one. */
export function EntryEditor({ dc, entry }: { dc: string; entry: ConfigEntry }) {
  const t = useText();
  const [draft, setDraft] = useState<{ base: ConfigEntry; text: string }>();
  const [isReviewing, setReviewing] = useState(false);
  useLeaveGuard(draft && t.leave);
  const { base, text } = draft ?? { base: entry, text: textOfEntry(entry) };
  const { parsed, problem } = parseEntry(text);

  function show(saved: ConfigEntry) {
    setDraft(undefined);
    navigate(meshPath(dc, 'entries', { kind: saved.Kind, name: nameOfEntry(saved) }), { force: true, replace: true });
  }
  return (
    <Card
      title={entry.ModifyIndex ? nameOfEntry(entry) : t.create}
      aside={entry.ModifyIndex && <DeleteEntry dc={dc} entry={entry} />}
    >
      <CodeEditor label={t.entry} text={text} language={languages.JSON} onChange={(text) => setDraft({ base, text })} />
      <div className="padded row">
        <button
          type="button"
          className="button primary"
          disabled={!draft || !parsed}
          onClick={() => setReviewing(true)}
        >
          {t.review}
        </button>
        <button type="button" className="button" disabled={!draft} onClick={() => setDraft(undefined)}>
          {t.discard}
        </button>
        {problem && <p className="notice warning">{problem}</p>}
      </div>
      {isReviewing && parsed && (
        <SaveEntry
          dc={dc}
          before={base}
          after={parsed}
          onSaved={() => show(parsed)}
          onClose={() => setReviewing(false)}
        />
      )}
    </Card>
  );
}

function parseEntry(text: string): { parsed?: ConfigEntry; problem?: string } {
  try {
    return { parsed: JSON.parse(text) };
  } catch (error) {
    return { problem: formatError(error) };
  }
}

function DeleteEntry({ dc, entry }: { dc: string; entry: ConfigEntry }) {
  const t = useText();
  const [seen, setSeen] = useState<ConfigEntry>();
  const name = nameOfEntry(entry);
  async function remove() {
    const query = { dc, cas: seen?.ModifyIndex };
    if (!(await requestJson('DELETE', path`/v1/config/${entry.Kind}/${name}`, { query })))
      throw new Interruption(t.conflict);
  }
  return (
    <>
      <button type="button" className="button small" onClick={() => setSeen(entry)}>
        {t.remove}
      </button>
      {seen && (
        <Confirm
          title={t.removeTitle(`${entry.Kind}/${name}`)}
          action={t.remove}
          isDestructive
          onConfirm={remove}
          onClose={() => setSeen(undefined)}
        >
          <p>{t.removeAdvice}</p>
        </Confirm>
      )}
    </>
  );
}
