import { TextField } from '../design/Fields';
import { Tags } from '../design/Tags';
import { Identities } from './grants/Identities';
import { LinkPicker } from './grants/LinkPicker';
import { roles, tokens } from './kinds';
import { useText } from './messages';
import { grantNames } from './names';
import { ListPage } from './objects/ListPage';
import { ObjectPage, type Place } from './objects/ObjectPage';
import { Related } from './objects/Related';

export function RolesPage({ dc }: Place) {
  const t = useText();
  return (
    <ListPage
      dc={dc}
      kind={roles}
      listTexts={grantNames}
      columns={[
        { id: 'description', title: t.description, only: 'wide', cell: (it) => it.Description },
        { id: 'grants', title: t.grants, cell: (it) => <Tags tags={grantNames(it)} shownMax={3} /> },
      ]}
    />
  );
}

export function RolePage({ dc, id }: Place) {
  const t = useText();
  return (
    <ObjectPage
      dc={dc}
      id={id}
      kind={roles}
      blank={{ ID: '', Name: '' }}
      aside={() => <Related dc={dc} kind={tokens} query={{ role: id }} title={t.linked(t.tokens)} />}
    >
      {(role, change) => (
        <>
          <TextField
            required
            label={t.name}
            hint={t.nameHint}
            value={role.Name}
            onChange={(Name) => change({ Name })}
          />
          <TextField
            label={t.description}
            value={role.Description}
            onChange={(Description) => change({ Description })}
          />
          <LinkPicker
            dc={dc}
            many="policies"
            links={role.Policies ?? []}
            onChange={(Policies) => change({ Policies })}
          />
          <Identities dc={dc} grants={role} change={change} />
        </>
      )}
    </ObjectPage>
  );
}
