import { useState } from 'react';
import type { Query } from '../../api/url';
import { Card } from '../../design/Card';
import { ChoiceField, TextField } from '../../design/Fields';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { paths } from '../../routing/paths';
import { useText } from '../messages';
import { listLevels, namedResources, singleResources } from '../rules/resources';

interface MatchingRule {
  Rule: string;
  Level: string;
  Source: string;
  SourceID: string;
  SourceName: string;
  RoleID?: string;
  RoleName?: string;
  Decides: boolean;
}

const resources = [...namedResources, 'intention', ...singleResources].sort();

/** Asks the servers why the token, as it is stored, may or may not do something. */
export function Explain({ dc, accessor }: { dc: string; accessor: string }) {
  const t = useText();
  const [resource, setResource] = useState('key');
  const [name, setName] = useState('');
  const [chosen, setAccess] = useState('read');
  const [isAsked, setAsked] = useState(false);
  const accesses = listLevels(resource).filter((level) => level !== 'deny');
  const access = accesses.includes(chosen) ? chosen : 'read';
  const hasName = !singleResources.includes(resource);
  return (
    <Card title={t.explainTitle}>
      <form
        className="padded acl-fields"
        onChange={() => setAsked(false)}
        onSubmit={(event) => {
          event.preventDefault();
          setAsked(true);
        }}
      >
        <ChoiceField label={t.access} choices={accesses} value={access} onChange={setAccess} />
        <ChoiceField label={t.resource} choices={resources} value={resource} onChange={setResource} />
        {hasName && <TextField label={t.name} value={name} onChange={setName} />}
        <button type="submit" className="button">
          {t.explain}
        </button>
      </form>
      {isAsked && <Explanation dc={dc} query={{ accessor, resource, access, name: hasName && name }} />}
    </Card>
  );
}

function Explanation({ dc, query }: { dc: string; query: Query }) {
  const t = useText();
  const live = useLive<{ Allow: boolean; Reason: string; Rules: MatchingRule[] | null }>(
    '/v1/acl/explain',
    { dc, ...query, stale: false },
    2,
  );
  return (
    <Loaded live={live}>
      {({ Allow, Reason, Rules }) => (
        <ul className="items">
          <li>
            <p className={`notice ${Allow ? 'passing' : 'critical'}`} role="status">
              <strong>{Allow ? t.allowed : t.denied}</strong>{' '}
              {t.reason(Reason, Boolean(Rules?.some((rule) => rule.Decides)))}
            </p>
          </li>
          {[...new Map(Rules?.map((rule) => [JSON.stringify(rule), rule]))].map(([key, rule]) => (
            <RuleItem key={key} dc={dc} rule={rule} />
          ))}
        </ul>
      )}
    </Loaded>
  );
}

function RuleItem({ dc, rule }: { dc: string; rule: MatchingRule }) {
  const t = useText();
  const sources: Record<string, string> = {
    policy: t.policy,
    'service-identity': t.serviceIdentity,
    'node-identity': t.nodeIdentity,
    'templated-policy': t.templatedPolicy,
  };
  return (
    <li>
      <div className="row">
        <code>{rule.Rule}</code>
        <span className="badge">{rule.Level}</span>
        {rule.Decides && <span className="badge accent">{t.decides}</span>}
      </div>
      <p className="muted small">
        {sources[rule.Source]}{' '}
        {rule.Source === 'policy' ? (
          <Link to={paths.aclObject(dc, 'policies', rule.SourceID)}>{rule.SourceName}</Link>
        ) : (
          rule.SourceName
        )}
        {rule.RoleID && (
          <>
            {` · ${t.role} `}
            <Link to={paths.aclObject(dc, 'roles', rule.RoleID)}>{rule.RoleName}</Link>
          </>
        )}
      </p>
    </li>
  );
}
