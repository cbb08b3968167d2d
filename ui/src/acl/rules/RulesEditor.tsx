import { autocompletion, type CompletionContext, snippetCompletion } from '@codemirror/autocomplete';
import { Decoration, EditorView } from '@codemirror/view';
import { useMemo } from 'react';
import { CodeEditor } from '../../editor/CodeEditor';
import { languages } from '../../editor/languages';
import { offersAfter } from './completion';
import { useText } from './messages';
import { findProblems, tones } from './problems';

/** Further problems are only underlined. */
const listedMax = 5;

function complete(context: CompletionContext) {
  const from = context.matchBefore(/\w+/)?.from ?? context.pos;
  if (from === context.pos && !context.explicit) return null;
  const offers = offersAfter(context.state.sliceDoc(0, from));
  return {
    from,
    options: offers.map(({ label, snippet }) => snippetCompletion(snippet, { label })),
    validFor: /^\w*$/,
  };
}

const underlines = EditorView.decorations.compute(['doc'], (state) => {
  const marks = findProblems(state.sliceDoc())
    .filter(({ at }) => at.text)
    .map(({ kind, at }) =>
      Decoration.mark({ class: `acl-problem ${tones[kind]}` }).range(at.offset, at.offset + at.text.length),
    );
  return Decoration.set(marks, true);
});

const language = [
  languages.HCL,
  underlines,
  autocompletion({ override: [complete], icons: false, interactionDelay: 0 }),
];

export function RulesEditor({
  label,
  text,
  onChange,
}: {
  label: string;
  text: string;
  onChange: (text: string) => void;
}) {
  const t = useText();
  const problems = useMemo(() => findProblems(text).slice(0, listedMax), [text]);
  return (
    <>
      <CodeEditor label={label} text={text} language={language} onChange={onChange} />
      <div className="stack tight small" role="status">
        {problems.map(({ kind, at }) => (
          <p key={kind + at.offset} className={`notice ${tones[kind]}`}>
            <strong>{t.line(text.slice(0, at.offset).split('\n').length)}</strong>{' '}
            {at.text ? t[kind](at.text.slice(0, 60)) : t.unfinished}
          </p>
        ))}
        {problems.length === 0 && (
          <p className="muted">
            {text.trim() ? t.noProblem : t.example} {t.completion}
          </p>
        )}
      </div>
    </>
  );
}
