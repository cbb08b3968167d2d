import { Eye, EyeOff } from 'lucide-react';
import { useState } from 'react';
import { token as tokenInUse } from '../../api/token';
import { Card } from '../../design/Card';
import { Copyable } from '../../design/Copyable';
import { Properties } from '../../design/Properties';
import { formatDate } from '../../i18n/format';
import { Link } from '../../routing/Link';
import { paths } from '../../routing/paths';
import { useText } from '../messages';
import type { Token } from '../types';

export function TokenProperties({ dc, token }: { dc: string; token: Token }) {
  const t = useText();
  const { AccessorID, SecretID, Local, CreateTime, ExpirationTime, AuthMethod } = token;
  return (
    <Card title={t.details} aside={SecretID === tokenInUse.get() && <span className="badge warning">{t.yours}</span>}>
      <Properties
        properties={{
          [t.accessor]: <code>{AccessorID}</code>,
          [t.secret]: SecretID === '<hidden>' ? t.secretHidden : <Secret secret={SecretID} />,
          [t.scope]: Local ? t.onlyIn(dc) : t.global,
          [t.created]: CreateTime && formatDate(CreateTime),
          [t.expires]: ExpirationTime ? formatDate(ExpirationTime) : t.never,
          ...(AuthMethod && {
            [t['auth-method']]: <Link to={paths.aclObject(dc, 'auth-methods', AuthMethod)}>{AuthMethod}</Link>,
          }),
        }}
      />
    </Card>
  );
}

function Secret({ secret }: { secret: string }) {
  const t = useText();
  const [isShown, setShown] = useState(false);
  return (
    <div className="row">
      <button type="button" className="button small" onClick={() => setShown(!isShown)}>
        {isShown ? t.hideSecret : t.showSecret}
        {isShown ? <EyeOff /> : <Eye />}
      </button>
      {isShown && <Copyable text={secret} />}
    </div>
  );
}
