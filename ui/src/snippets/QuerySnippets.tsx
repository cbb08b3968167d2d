import { Terminal } from 'lucide-react';
import { useState } from 'react';
import { apiRoot, settings } from '../api/settings';
import { token } from '../api/token';
import { Copyable } from '../design/Copyable';
import { Dialog } from '../design/Dialog';
import { useStore } from '../state/store';
import { useText } from './messages';
import { csharp, curl, dig, type ShownQuery } from './snippets';

/** Shows how a script or a program gets what the page shows. */
export function QuerySnippets({ query }: { query: ShownQuery }) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const hasToken = useStore(token) !== '';
  const url = apiRoot + query.http;
  return (
    <>
      <button type="button" className="button small quiet" title={t.title} onClick={() => setOpen(true)}>
        <Terminal />
        {t.button}
      </button>
      {isOpen && (
        <Dialog isLight title={t.title} isWide onClose={() => setOpen(false)}>
          <div className="stack tight">
            <h3>curl</h3>
            <Copyable text={curl(url, hasToken)} />
            <h3>C#</h3>
            <Copyable text={csharp(url, hasToken)} />
            <h3>dig</h3>
            {query.dns && settings.DnsPort > 0 ? (
              <Copyable text={dig(location.hostname, settings.DnsPort, query.dns)} />
            ) : (
              <p className="muted">{query.dns ? t.dnsOff : t.noDns}</p>
            )}
          </div>
        </Dialog>
      )}
    </>
  );
}
