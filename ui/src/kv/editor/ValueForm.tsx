import './editor.css';
import { Binary } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { Empty } from '../../design/Empty';
import { isDuration } from '../../design/syntax';
import { CodeEditor } from '../../editor/CodeEditor';
import { languages } from '../../editor/languages';
import { formatBytes } from '../../i18n/format';
import { decodeText, encodeText, measureDecodedSize } from '../store/bytes';
import { areValidFlags, type Content, withExpiry } from '../store/entry';
import { detectFormat, type Format, findProblem, formats, isCheckable } from './formats';
import { useText } from './messages';
import { ValueFile } from './ValueFile';

interface Props {
  name: string;
  content: Content;
  /**
   * The value before editing. The format is detected from it, so that a typo at the start does not turn off validation.
   */
  original?: string;
  isReadOnly?: boolean;
  canSave: boolean;
  onChange: (content: Content) => void;
  onDiscard?: () => void;
  /** The argument says why the value is not valid; it is empty for a valid one. */
  onReview: (problem: string) => void;
  /** Further fields above the value. */
  children?: ReactNode;
}

export function ValueForm({
  name,
  content,
  original,
  isReadOnly,
  canSave,
  onChange,
  onDiscard,
  onReview,
  children,
}: Props) {
  const t = useText();
  const text = useMemo(() => decodeText(content.value), [content.value]);
  const originalText = useMemo(() => decodeText(original ?? ''), [original]);
  const [chosen, setFormat] = useState<Format>();
  const format = text === undefined ? 'text' : (chosen ?? detectFormat(name, originalText || text));
  const checked = useDeferredValue(text);
  const problem = useMemo(() => (checked ? findProblem(format, checked) : undefined), [format, checked]);
  const isTtlValid = !content.ttl || isDuration(content.ttl);
  const isReady = canSave && areValidFlags(content.flags) && isTtlValid;
  const setValue = (value: string) => onChange({ ...content, value });

  function review() {
    const found = findProblem(format, text ?? '');
    if (isReady) onReview(found ? t.invalid(format, found.line, found.detail) : '');
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    review();
  }

  return (
    <form
      onKeyDown={onKeyDown}
      onSubmit={(event) => {
        event.preventDefault();
        review();
      }}
    >
      {children}
      {text === undefined ? (
        <Empty icon={Binary} title={t.binary(formatBytes(measureDecodedSize(content.value)))}>
          {t.binaryAdvice}
        </Empty>
      ) : (
        <CodeEditor
          label={t.value}
          text={text}
          isReadOnly={isReadOnly}
          language={languages[format]}
          onChange={(edited) => setValue(encodeText(edited))}
        />
      )}
      <p className={`notice small kv-verdict ${problem ? 'critical' : ''}`} role="status">
        {problem
          ? t.invalid(format, problem.line, problem.detail)
          : !checked || !isCheckable(format, checked)
            ? t.notChecked
            : t.valid(format)}
      </p>
      {!areValidFlags(content.flags) && (
        <p className="notice small kv-verdict critical" role="alert">
          {t.badFlags}
        </p>
      )}
      {!isTtlValid && (
        <p className="notice small kv-verdict critical" role="alert">
          {t.badTtl}
        </p>
      )}
      <div className="row padded">
        <select
          aria-label={t.format}
          value={format}
          disabled={text === undefined}
          onChange={(event) => setFormat(event.target.value as Format)}
        >
          {formats.map((it) => (
            <option key={it} value={it}>
              {it === 'text' ? t.plainText : it}
            </option>
          ))}
        </select>
        <label className="row">
          {t.flags}
          <input
            className="mono"
            inputMode="numeric"
            maxLength={20}
            readOnly={isReadOnly}
            size={Math.max(3, content.flags.length)}
            value={content.flags}
            onChange={(event) => onChange({ ...content, flags: event.target.value })}
          />
        </label>
        <label className="row" title={t.ttlHint}>
          {t.ttl}
          <input
            className="mono"
            readOnly={isReadOnly}
            size={5}
            maxLength={20}
            placeholder={content.expiresAt ? t.ttlKept : t.ttlNone}
            value={content.ttl ?? ''}
            onChange={(event) => onChange({ ...content, ttl: event.target.value.trim() })}
          />
        </label>
        {content.expiresAt && !isReadOnly && (
          <button type="button" className="button" onClick={() => onChange(withExpiry(content, undefined))}>
            {t.removeTtl}
          </button>
        )}
        <ValueFile name={name} value={content.value} onChange={isReadOnly ? undefined : setValue} />
        <div className="row kv-submit">
          {onDiscard && (
            <button type="button" className="button" onClick={onDiscard}>
              {t.discard}
            </button>
          )}
          <button
            type="submit"
            className="button primary"
            title="Ctrl+S"
            aria-keyshortcuts="Control+S"
            disabled={!isReady}
          >
            {t.review}
          </button>
        </div>
      </div>
    </form>
  );
}
