import { use } from 'react';
import { TextField } from '../design/Fields';
import { DatacentersField } from './grants/DatacentersField';
import { policies, roles, tokens } from './kinds';
import { useText } from './messages';
import { isBuiltIn } from './names';
import { ListPage } from './objects/ListPage';
import { MayWrite } from './objects/mayWrite';
import { ObjectPage, type Place } from './objects/ObjectPage';
import { Related } from './objects/Related';
import { RuleMatches } from './rules/RuleMatches';
import { RulesEditor } from './rules/RulesEditor';

export function PoliciesPage({ dc }: Place) {
  const t = useText();
  return (
    <ListPage
      dc={dc}
      kind={policies}
      listTexts={(it) => it.Datacenters ?? []}
      columns={[
        { id: 'description', title: t.description, only: 'wide', width: '50%', cell: (it) => it.Description },
        { id: 'datacenters', title: t.datacenters, width: 130, cell: (it) => it.Datacenters?.join(', ') || t.all },
      ]}
    />
  );
}

export function PolicyPage({ dc, id }: Place) {
  const t = useText();
  const mayWrite = use(MayWrite);
  return (
    <ObjectPage
      dc={dc}
      id={id}
      kind={policies}
      blank={{ ID: '', Name: '', Rules: '' }}
      aside={() => (
        <>
          <Related dc={dc} kind={tokens} query={{ policy: id }} title={t.linked(t.tokens)} />
          <Related dc={dc} kind={roles} query={{ policy: id }} title={t.linked(t.roles)} />
        </>
      )}
    >
      {(policy, change) => (
        <>
          <TextField
            required
            label={t.name}
            hint={t.nameHint}
            value={policy.Name}
            onChange={(Name) => change({ Name })}
          />
          <TextField
            label={t.description}
            value={policy.Description}
            onChange={(Description) => change({ Description })}
          />
          <fieldset className="stack tight">
            <legend>{t.rules}</legend>
            {mayWrite && !isBuiltIn(policy.ID) ? (
              <RulesEditor label={t.rules} text={policy.Rules} onChange={(Rules) => change({ Rules })} />
            ) : (
              <pre>{policy.Rules.trim()}</pre>
            )}
          </fieldset>
          <RuleMatches dc={dc} text={policy.Rules} />
          {!isBuiltIn(policy.ID) && (
            <DatacentersField value={policy.Datacenters} onChange={(Datacenters) => change({ Datacenters })} />
          )}
        </>
      )}
    </ObjectPage>
  );
}
