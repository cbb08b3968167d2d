import { Plus, X } from 'lucide-react';
import { type KeyboardEvent, use, useMemo, useState } from 'react';
import { matches } from '../../catalog/search';
import { compareNames } from '../../i18n/format';
import { ActionError } from '../../live/ActionError';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { paths } from '../../routing/paths';
import { useText } from '../messages';
import { MayWrite } from '../objects/mayWrite';
import type { NamedLink } from '../types';

interface Props {
  dc: string;
  many: 'policies' | 'roles';
  links: NamedLink[];
  onChange: (links: NamedLink[]) => void;
}

/** Fills about two lines. The user can search for the other choices. */
const offeredMax = 6;

export function LinkPicker(props: Props) {
  const t = useText();
  const { dc, many, links, onChange } = props;
  return (
    <fieldset className="stack tight">
      <legend>{t[many]}</legend>
      {links.length === 0 ? (
        <p className="muted">{t.none}</p>
      ) : (
        <ul className="row">
          {links.map((link) => (
            <li key={link.ID} className="acl-link">
              <Link className="name truncate" to={paths.aclObject(dc, many, link.ID)}>
                {link.Name}
              </Link>
              <button
                type="button"
                className="icon-button"
                aria-label={t.remove(link.Name)}
                onClick={() => onChange(links.filter((it) => it !== link))}
              >
                <X />
              </button>
            </li>
          ))}
        </ul>
      )}
      {use(MayWrite) && <Offers {...props} />}
    </fieldset>
  );
}

function Offers({ dc, many, links, onChange }: Props) {
  const t = useText();
  const [search, setSearch] = useState('');
  const { data, error } = useLive<NamedLink[]>(`/v1/acl/${many}`, { dc }, 15);
  const sorted = useMemo(
    () => (data ?? []).toSorted((a, b) => a.Name.length - b.Name.length || compareNames(a.Name, b.Name)),
    [data],
  );
  const found = sorted.filter(({ ID, Name }) => matches(search, [Name]) && !links.some((link) => link.ID === ID));

  function add({ ID, Name }: NamedLink) {
    onChange([...links, { ID, Name }]);
    setSearch('');
  }

  function addFirstOnEnter(event: KeyboardEvent) {
    if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
    event.preventDefault();
    if (search && found[0]) add(found[0]);
  }

  return (
    <>
      <input
        aria-label={t.search(t[many])}
        placeholder={t.search(t[many])}
        value={search}
        onChange={(event) => setSearch(event.target.value)}
        onKeyDown={addFirstOnEnter}
      />
      {error !== undefined && <ActionError error={error} />}
      <div className="row">
        {found.slice(0, offeredMax).map((it) => (
          <button
            key={it.ID}
            type="button"
            className="button small acl-offer"
            aria-label={t.add(it.Name)}
            onClick={() => add(it)}
          >
            <Plus />
            <span className="truncate">{it.Name}</span>
          </button>
        ))}
        {found.length > offeredMax && <span className="muted small">{t.shown(offeredMax, found.length)}</span>}
        {data && found.length === 0 && <span className="muted small">{t.nothingToAdd}</span>}
      </div>
    </>
  );
}
