import { Plus } from 'lucide-react';
import { use } from 'react';
import { Interruption } from '../../api/ApiError';
import { request } from '../../api/client';
import { path, withQuery } from '../../api/url';
import { ChoiceField, TextField } from '../../design/Fields';
import { CodeEditor } from '../../editor/CodeEditor';
import { languages } from '../../editor/languages';
import { Link } from '../../routing/Link';
import { paths } from '../../routing/paths';
import { authMethods, bindingRules, tokens } from '../kinds';
import { useText } from '../messages';
import { ListPage } from '../objects/ListPage';
import { MayWrite } from '../objects/mayWrite';
import { ObjectPage, type Place } from '../objects/ObjectPage';
import { Related } from '../objects/Related';
import { LifetimeField } from '../tokens/LifetimeField';
import type { AuthMethod } from '../types';
import { exampleConfigs } from './exampleConfigs';

export function AuthMethodsPage({ dc }: Place) {
  const t = useText();
  return (
    <ListPage
      dc={dc}
      kind={authMethods}
      listTexts={(it) => [it.Type, it.DisplayName ?? '']}
      columns={[
        { id: 'type', title: t.type, width: 120, cell: (it) => it.Type },
        { id: 'description', title: t.description, only: 'wide', cell: (it) => it.Description || it.DisplayName },
        { id: 'lifetime', title: t.tokenLifetime, only: 'wide', width: 160, cell: (it) => it.MaxTokenTTL || t.never },
      ]}
    />
  );
}

export function AuthMethodPage({ dc, id }: Place) {
  const t = useText();

  // Without this check, the API would overwrite an existing auth method of the same name.
  async function rejectTakenName({ Name }: AuthMethod) {
    const { ok } = await request('GET', path`/v1/acl/auth-method/${Name}`, { query: { dc }, accept: [404] });
    if (ok) throw new Interruption(t.nameTaken(Name));
  }

  return (
    <ObjectPage
      dc={dc}
      id={id}
      kind={authMethods}
      blank={{ Name: '', Type: 'oidc', MaxTokenTTL: '8h', Config: exampleConfigs.oidc }}
      beforeCreate={rejectTakenName}
      aside={({ Name }) => <RulesAndTokens dc={dc} authmethod={Name} />}
    >
      {(method, change) => <MethodFields method={method} isNew={!id} change={change} />}
    </ObjectPage>
  );
}

function MethodFields({
  method,
  isNew,
  change,
}: {
  method: AuthMethod;
  isNew: boolean;
  change: (changes: Partial<AuthMethod>) => void;
}) {
  const t = useText();
  const edited = typeof method.Config === 'string' ? method.Config : undefined;
  const config = edited ?? JSON.stringify(method.Config ?? {}, null, 2);
  return (
    <>
      <div className="acl-fields">
        <TextField
          required
          disabled={!isNew}
          label={t.name}
          value={method.Name}
          onChange={(Name) => change({ Name })}
        />
        <ChoiceField
          disabled={!isNew}
          label={t.type}
          choices={Object.keys(exampleConfigs)}
          value={method.Type}
          onChange={(Type) => change({ Type, Config: edited ?? exampleConfigs[Type] })}
        />
      </div>
      <TextField label={t.displayName} value={method.DisplayName} onChange={(DisplayName) => change({ DisplayName })} />
      <TextField label={t.description} value={method.Description} onChange={(Description) => change({ Description })} />
      <div className="acl-fields">
        <LifetimeField
          label={t.tokenLifetime}
          placeholder={t.never}
          value={method.MaxTokenTTL}
          onChange={(MaxTokenTTL) => change({ MaxTokenTTL })}
        />
        <ChoiceField
          label={t.tokenScope}
          choices={['local', 'global']}
          value={method.TokenLocality || 'local'}
          onChange={(TokenLocality) => change({ TokenLocality })}
        />
      </div>
      <details open={isNew}>
        <summary>
          {t.config} <span className="muted small">{t.configHint}</span>
        </summary>
        {use(MayWrite) ? (
          <CodeEditor
            label={t.config}
            text={config}
            language={languages.JSON}
            onChange={(Config) => change({ Config })}
          />
        ) : (
          <pre>{config}</pre>
        )}
      </details>
    </>
  );
}

function RulesAndTokens({ dc, authmethod }: { dc: string; authmethod: string }) {
  const t = useText();
  const add = use(MayWrite) && (
    <Link className="button small" to={withQuery(paths.aclCreate(dc, 'binding-rules'), { authmethod })}>
      <Plus />
      {t.new(t['binding-rule'])}
    </Link>
  );
  return (
    <>
      <Related
        dc={dc}
        kind={bindingRules}
        query={{ authmethod }}
        title={t['binding-rules']}
        action={add}
        formatDetail={(rule) => rule.Selector || t.everyLogin}
      />
      <Related dc={dc} kind={tokens} query={{ authmethod }} title={t.loginTokens} />
    </>
  );
}
