import './editor.css';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { Compartment, EditorState, type Extension, Transaction } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, lineNumbers, placeholder } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { useEffectEvent, useLayoutEffect, useRef } from 'react';
import { cspNonce } from '../api/settings';

interface Props {
  label: string;
  text: string;
  language: Extension;
  isReadOnly?: boolean;
  onChange: (text: string) => void;
}

const options = new Compartment();

// Tab is not bound, so it moves the focus.
const extensions = [
  EditorView.cspNonce.of(cspNonce),
  EditorView.lineWrapping,
  // By default, the editor converts every carriage return to a line feed. Convert line endings only in pasted text.
  EditorState.lineSeparator.of('\n'),
  EditorView.clipboardInputFilter.of((text) => text.replaceAll('\r\n', '\n')),
  lineNumbers(),
  history(),
  highlightSpecialChars(),
  bracketMatching(),
  indentOnInput(),
  syntaxHighlighting(classHighlighter),
  keymap.of([...defaultKeymap, ...historyKeymap]),
  options.of([]),
];

export function CodeEditor({ label, text, language, isReadOnly = false, onChange }: Props) {
  const parent = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(undefined);
  const hasWindowsLines = text.includes('\r\n') && !/(?<!\r)\n/.test(text);
  const shown = hasWindowsLines ? text.replaceAll('\r\n', '\n') : text;
  const onEdit = useEffectEvent((edited: string) =>
    onChange(hasWindowsLines ? edited.replaceAll('\n', '\r\n') : edited),
  );

  useLayoutEffect(() => {
    const listener = EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      if (docChanged && !transactions.some((it) => it.annotation(Transaction.remote))) onEdit(state.sliceDoc());
    });
    view.current = new EditorView({ parent: parent.current ?? undefined, extensions: [extensions, listener] });
    return () => view.current?.destroy();
  }, []);

  useLayoutEffect(() => {
    const attributes = EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' });
    view.current?.dispatch({
      effects: options.reconfigure([language, attributes, placeholder(label), EditorState.readOnly.of(isReadOnly)]),
    });
  }, [language, label, isReadOnly]);

  useLayoutEffect(() => {
    if (!view.current || view.current.state.sliceDoc() === shown) return;
    view.current.dispatch({
      changes: { from: 0, to: view.current.state.doc.length, insert: shown },
      annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
    });
  }, [shown]);

  return <div ref={parent} className="code-editor" />;
}
