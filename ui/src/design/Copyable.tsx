import { Check, Copy } from 'lucide-react';
import { useRef, useState } from 'react';
import { useText } from './messages';
import { toast } from './Toasts';

/** A command or a name with a button that copies it. */
export function Copyable({ text }: { text: string }) {
  const t = useText();
  const shown = useRef<HTMLPreElement>(null);
  const [copied, setCopied] = useState<string>();
  const label = copied === text ? t.copied : t.copy;

  // navigator.clipboard is unavailable over plain HTTP, which is a common way to serve the web UI.
  function copy() {
    if (shown.current) getSelection()?.selectAllChildren(shown.current);
    if (!document.execCommand('copy')) return toast(t.copyFailed, 'critical');
    getSelection()?.removeAllRanges();
    setCopied(text);
  }

  return (
    <div className="copyable">
      <pre ref={shown} className="grow">
        {text}
      </pre>
      <button
        type="button"
        className="icon-button"
        aria-label={label}
        title={label}
        onClick={copy}
        onBlur={() => setCopied(undefined)}
      >
        {copied === text ? <Check /> : <Copy />}
      </button>
    </div>
  );
}
