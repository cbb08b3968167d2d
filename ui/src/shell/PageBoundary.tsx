import { Bug } from 'lucide-react';
import { Component, type ReactNode } from 'react';
import { formatError } from '../api/ApiError';
import { Empty } from '../design/Empty';
import { useText } from './messages';

/** Keeps the navigation usable when a page throws, or when its code cannot be loaded. */
export class PageBoundary extends Component<{ children: ReactNode }, { error?: unknown }> {
  state: { error?: unknown } = {};

  static getDerivedStateFromError(error: unknown) {
    return { error };
  }

  render() {
    return this.state.error ? <Crashed error={this.state.error} /> : this.props.children;
  }
}

function Crashed({ error }: { error: unknown }) {
  const t = useText();
  return (
    <Empty icon={Bug} title={t.crashed}>
      <p>{t.crashedAdvice}</p>
      <pre>{formatError(error)}</pre>
      <button type="button" className="button" onClick={() => location.reload()}>
        {t.reload}
      </button>
    </Empty>
  );
}
