import { type ReactNode, useEffect } from 'react';
import { Link } from '../routing/Link';
import { QuerySnippets } from '../snippets/QuerySnippets';
import type { ShownQuery } from '../snippets/snippets';
import { useText } from './messages';

interface Props {
  title: string;
  badges?: ReactNode;
  summary?: ReactNode;
  crumbs?: { label: string; to: string }[];
  actions?: ReactNode;
  /** The request that returns the page's data. */
  question?: ShownQuery;
  children: ReactNode;
}

export function Page({ title, badges, summary, crumbs, actions, question, children }: Props) {
  const t = useText();
  useEffect(() => {
    document.title = `${title} · Praetor`;
  }, [title]);
  return (
    <div className="stack">
      <header className="page-header">
        <div>
          {crumbs && (
            <nav className="crumbs" aria-label={t.breadcrumbs}>
              {crumbs.map(({ label, to }) => (
                <Link key={to} to={to}>
                  {label}
                </Link>
              ))}
            </nav>
          )}
          <div className="row">
            <h1>{title}</h1>
            {badges}
          </div>
          {summary && <p className="muted">{summary}</p>}
        </div>
        {actions && <div className="row">{actions}</div>}
      </header>
      {children}
      {question && (
        <div>
          <QuerySnippets query={question} />
        </div>
      )}
    </div>
  );
}
