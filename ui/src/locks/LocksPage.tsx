import { path } from '../api/url';
import { SearchField } from '../design/Filters';
import { Page } from '../design/Page';
import { useSearchParam } from '../routing/location';
import { useText } from './messages';
import { Sessions } from './Sessions';

export function LocksPage({ dc }: { dc: string }) {
  const t = useText();
  const [search, setSearch] = useSearchParam('filter');
  return (
    <Page title={t.title} question={{ http: path`/v1/praetor/keys?locked&dc=${dc}` }}>
      <div className="row">
        <SearchField label={t.search} value={search} onChange={setSearch} />
      </div>
      <Sessions dc={dc} search={search} />
    </Page>
  );
}
