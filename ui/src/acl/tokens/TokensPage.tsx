import { Filter } from '../../design/Filters';
import { Tags } from '../../design/Tags';
import { formatDate } from '../../i18n/format';
import { useSearchParam } from '../../routing/location';
import { tokens } from '../kinds';
import { useText } from '../messages';
import { grantNames } from '../names';
import { ListPage } from '../objects/ListPage';
import type { Token } from '../types';

const groups = [
  ['global', (it: Token) => !it.Local],
  ['local', (it: Token) => it.Local],
  ['expiring', (it: Token) => it.ExpirationTime],
  ['fromLogin', (it: Token) => it.AuthMethod],
] as const;

export function TokensPage({ dc }: { dc: string }) {
  const t = useText();
  const [chosen, choose] = useSearchParam('kind');
  const names = new Map(groups.map(([id]) => [id, t[id]]));
  const isInGroup = groups.find(([id]) => id === chosen)?.[1];
  return (
    <ListPage
      dc={dc}
      kind={tokens}
      listTexts={(it) => [...grantNames(it), it.AuthMethod ?? '']}
      filters={<Filter label={t.type} value={chosen} onChange={choose} choices={[...names.keys()]} names={names} />}
      isShown={isInGroup && ((it) => Boolean(isInGroup(it)))}
      columns={[
        { id: 'grants', title: t.grants, cell: (it) => <Tags tags={grantNames(it)} shownMax={2} /> },
        {
          id: 'id',
          title: t.accessor,
          only: 'wide',
          width: 105,
          cell: (it) => <code>{it.AccessorID.slice(0, 8)}</code>,
        },
        { id: 'scope', title: t.scope, only: 'desktop', width: 80, cell: (it) => (it.Local ? t.local : t.global) },
        { id: 'created', title: t.created, only: 'desktop', ...timeColumn((it) => it.CreateTime) },
        { id: 'expires', title: t.expires, only: 'wide', ...timeColumn((it) => it.ExpirationTime) },
      ]}
    />
  );
}

/** Tokens without the time come last. */
function timeColumn(getTime: (token: Token) => string | undefined) {
  const computeOrder = (token: Token) => Date.parse(getTime(token) ?? '') || Number.MAX_SAFE_INTEGER;
  return {
    width: 160,
    compare: (a: Token, b: Token) => computeOrder(a) - computeOrder(b),
    cell(token: Token) {
      const time = getTime(token);
      return <span className="muted">{time ? formatDate(time) : '–'}</span>;
    },
  };
}
