import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { request } from '../../api/client';
import { path } from '../../api/url';
import { Confirm } from '../../design/Confirm';
import { toast } from '../../design/Toasts';
import { navigate } from '../../routing/location';
import type { Kind } from '../kinds';
import { useText } from '../messages';

export function DeleteButton<T extends object>({
  dc,
  kind,
  object,
  returnTo,
}: {
  dc: string;
  kind: Kind<T>;
  object: T;
  returnTo: string;
}) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const name = kind.getName(object);

  async function remove() {
    await request('DELETE', path`/v1/acl/${kind.one}/${kind.getId(object)}`, { query: { dc } });
    toast(t.deleted(name));
    navigate(returnTo, { force: true });
  }

  return (
    <>
      <button type="button" className="button danger" onClick={() => setOpen(true)}>
        <Trash2 />
        {t.delete}
      </button>
      {isOpen && (
        <Confirm
          isDestructive
          title={t.deleteQuestion(t[kind.one], name)}
          action={t.delete}
          word={kind.one === 'auth-method' ? name : undefined}
          onConfirm={remove}
          onClose={() => setOpen(false)}
        >
          <p>{t[`${kind.one}-deletion`]}</p>
        </Confirm>
      )}
    </>
  );
}
