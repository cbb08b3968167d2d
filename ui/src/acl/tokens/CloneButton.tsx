import { CopyPlus } from 'lucide-react';
import { useState } from 'react';
import { requestJson } from '../../api/client';
import { path } from '../../api/url';
import { Confirm } from '../../design/Confirm';
import { TextField } from '../../design/Fields';
import { toast } from '../../design/Toasts';
import { navigate } from '../../routing/location';
import { paths } from '../../routing/paths';
import { useText } from '../messages';
import { tokenName } from '../names';
import type { Token } from '../types';

export function CloneButton({ dc, token }: { dc: string; token: Token }) {
  const t = useText();
  const [description, setDescription] = useState<string>();

  async function clone() {
    const created = await requestJson<Token>('PUT', path`/v1/acl/token/${token.AccessorID}/clone`, {
      query: { dc },
      json: { Description: description },
    });
    toast(t.saved(tokenName(created)));
    navigate(paths.aclObject(dc, 'tokens', created.AccessorID));
  }

  return (
    <>
      <button type="button" className="button" onClick={() => setDescription(t.formatCloneName(tokenName(token)))}>
        <CopyPlus />
        {t.clone}
      </button>
      {description !== undefined && (
        <Confirm
          title={t.formatCloneName(tokenName(token))}
          action={t.clone}
          onConfirm={clone}
          onClose={() => setDescription(undefined)}
        >
          <p className="muted">{t.cloneHint}</p>
          <TextField label={t.description} value={description} onChange={setDescription} />
        </Confirm>
      )}
    </>
  );
}
