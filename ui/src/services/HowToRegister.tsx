import { Boxes } from 'lucide-react';
import { Copyable } from '../design/Copyable';
import { Empty } from '../design/Empty';
import { quote } from '../snippets/snippets';
import { useText } from './messages';

export function HowToRegister({ title, name }: { title: string; name: string }) {
  const t = useText();
  return (
    <div className="card">
      <Empty icon={Boxes} title={title}>
        <p>{t.howToRegister}</p>
        <Copyable text={`praetor services register -name=${quote(name)} -port=8080`} />
      </Empty>
    </div>
  );
}
