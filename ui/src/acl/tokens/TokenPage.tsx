import { TextField } from '../../design/Fields';
import { Identities } from '../grants/Identities';
import { LinkPicker } from '../grants/LinkPicker';
import { tokens } from '../kinds';
import { useText } from '../messages';
import { ObjectPage, type Place } from '../objects/ObjectPage';
import { CloneButton } from './CloneButton';
import { Explain } from './Explain';
import { LifetimeField } from './LifetimeField';
import { TokenProperties } from './TokenProperties';

export function TokenPage({ dc, id }: Place) {
  const t = useText();
  return (
    <ObjectPage
      dc={dc}
      id={id}
      kind={tokens}
      blank={{ AccessorID: '', SecretID: '' }}
      actions={(token) => !token.AuthMethod && <CloneButton dc={dc} token={token} />}
      aside={(token) => (
        <>
          <TokenProperties dc={dc} token={token} />
          <Explain dc={dc} accessor={token.AccessorID} />
        </>
      )}
    >
      {(token, change) => (
        <>
          <TextField
            label={t.description}
            value={token.Description}
            onChange={(Description) => change({ Description })}
          />
          <LinkPicker
            dc={dc}
            many="policies"
            links={token.Policies ?? []}
            onChange={(Policies) => change({ Policies })}
          />
          <LinkPicker dc={dc} many="roles" links={token.Roles ?? []} onChange={(Roles) => change({ Roles })} />
          <Identities dc={dc} grants={token} change={change} />
          {!id && (
            <>
              <LifetimeField
                label={t.lifetime}
                hint={t.lifetimeHint}
                placeholder={t.never}
                value={token.ExpirationTTL}
                onChange={(ExpirationTTL) => change({ ExpirationTTL })}
              />
              <label className="row">
                <input
                  type="checkbox"
                  checked={token.Local ?? false}
                  onChange={(event) => change({ Local: event.target.checked })}
                />
                {t.onlyIn(dc)}
              </label>
            </>
          )}
        </>
      )}
    </ObjectPage>
  );
}
