import { useState } from 'react';
import { Card } from '../../design/Card';
import { navigate, useLeaveGuard } from '../../routing/location';
import { paths } from '../../routing/paths';
import { NameField } from '../NameField';
import { fitsInPath } from '../store/names';
import { useText } from './messages';
import { SaveDialog } from './SaveDialog';
import { ValueForm } from './ValueForm';

export default function NewKeyPanel({ dc, folder }: { dc: string; folder: string }) {
  const t = useText();
  const [typed, setTyped] = useState(folder);
  const name = typed.trim();
  const [content, setContent] = useState({ value: '', flags: '0' });
  const [review, setReview] = useState<{ problem: string }>();
  useLeaveGuard(content.value ? t.leave : undefined);
  return (
    <Card title={t.newKey}>
      <ValueForm
        name={name}
        content={content}
        canSave={name !== '' && name !== folder && fitsInPath(name)}
        onChange={setContent}
        onReview={(problem) => setReview({ problem })}
      >
        <div className="stack tight padded kv-new-name">
          <NameField label={t.key} value={typed} takesFocus onChange={setTyped} />
          <p className="muted small">{t.nameHint}</p>
        </div>
      </ValueForm>
      {review && (
        <SaveDialog
          dc={dc}
          name={name}
          base={null}
          content={content}
          {...review}
          onDone={() => navigate(paths.key(dc, name), { force: true, replace: true })}
          onClose={() => setReview(undefined)}
        />
      )}
    </Card>
  );
}
