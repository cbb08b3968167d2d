import { ChoiceField, TextField } from '../../design/Fields';
import { useSearchParam } from '../../routing/location';
import { paths } from '../../routing/paths';
import { bindingRules } from '../kinds';
import { useText } from '../messages';
import { ObjectPage, type Place } from '../objects/ObjectPage';

const bindTypes = ['role', 'policy', 'service', 'node', 'templated-policy'];

export function BindingRulePage({ dc, id }: Place) {
  const t = useText();
  const [method] = useSearchParam('authmethod');
  return (
    <ObjectPage
      dc={dc}
      id={id}
      kind={bindingRules}
      blank={{ ID: '', AuthMethod: method, BindType: 'role', BindName: '' }}
      buildParentCrumb={({ AuthMethod }) => ({
        label: AuthMethod,
        to: paths.aclObject(dc, 'auth-methods', AuthMethod),
      })}
    >
      {(rule, change) => (
        <>
          <TextField
            label={t.selector}
            hint={t.selectorHint}
            className="mono"
            value={rule.Selector}
            onChange={(Selector) => change({ Selector })}
          />
          <ChoiceField
            label={t.bindType}
            choices={bindTypes}
            value={rule.BindType}
            onChange={(BindType) => change({ BindType, BindVars: undefined })}
          />
          <TextField
            required
            label={t.bindName}
            hint={t.bindNameHint}
            className="mono"
            value={rule.BindName}
            onChange={(BindName) => change({ BindName })}
          />
          {rule.BindType === 'templated-policy' && (
            <TextField
              label={t.bindVariable}
              className="mono"
              value={rule.BindVars?.name}
              onChange={(name) => change({ BindVars: name ? { name } : undefined })}
            />
          )}
          <TextField
            label={t.description}
            value={rule.Description}
            onChange={(Description) => change({ Description })}
          />
        </>
      )}
    </ObjectPage>
  );
}
