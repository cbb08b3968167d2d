import type { ReactNode } from 'react';

export function Card({ title, aside, children }: { title: string; aside?: ReactNode; children: ReactNode }) {
  return (
    <section className="card" aria-label={title}>
      <header className="row">
        <h2>{title}</h2>
        {aside && <div className="row muted small">{aside}</div>}
      </header>
      {children}
    </section>
  );
}
