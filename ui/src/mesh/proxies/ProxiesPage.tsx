import { Card } from '../../design/Card';
import { NoMatch, SearchField } from '../../design/Filters';
import { Loaded } from '../../live/Loaded';
import { useSearchParam } from '../../routing/location';
import { useText as useMeshText } from '../messages';
import { useText } from './messages';
import { ProxyList, type ProxyStatus, useProxies } from './ProxyList';

export function ProxiesPage({ dc }: { dc: string }) {
  const t = { ...useMeshText(), ...useText() };
  const [search, setSearch] = useSearchParam('search');
  const matches = ({ ID, Node, Service }: ProxyStatus) => `${ID} ${Node} ${Service}`.includes(search);
  return (
    <>
      <div className="row">
        <SearchField label={t.search} value={search} onChange={setSearch} />
      </div>
      <Loaded live={useProxies(dc)}>
        {(all) => (
          <Card title={t.inStep(all.filter(({ State }) => State === 'current').length, all.length)}>
            {search && !all.some(matches) ? (
              <NoMatch />
            ) : (
              <ProxyList dc={dc} proxies={all.filter(matches)} empty={t.empty} />
            )}
          </Card>
        )}
      </Loaded>
    </>
  );
}
