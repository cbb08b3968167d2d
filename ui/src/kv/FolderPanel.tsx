import { FileText, Folder, FolderOpen } from 'lucide-react';
import { useMemo } from 'react';
import { Card } from '../design/Card';
import { Copyable } from '../design/Copyable';
import { Empty } from '../design/Empty';
import { type Column, Table } from '../design/Table';
import { formatNumber } from '../i18n/format';
import { UnlessHidden } from '../live/UnlessHidden';
import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { positional, quote } from '../snippets/snippets';
import { Actions } from './actions/Actions';
import { useText } from './messages';
import { type Row, treeRows } from './tree/rows';

export function FolderPanel({ dc, keys, folder }: { dc: string; keys: string[]; folder: string }) {
  const t = useText();
  const inside = useMemo(() => keys.filter((key) => key.startsWith(folder)), [keys, folder]);
  const rows = useMemo(() => treeRows(inside, new Set(), folder), [inside, folder]);
  const columns: Column<Row>[] = [
    {
      id: 'name',
      title: t.name,
      cell: ({ name, label, count }) => (
        <Link className="kv-name" to={paths.key(dc, name)}>
          {count ? <Folder /> : <FileText />}
          {label}
        </Link>
      ),
    },
  ];
  if (rows.some((row) => row.count))
    columns.push({ id: 'keys', title: t.keys, width: 110, cell: ({ count }) => count && formatNumber(count) });
  return (
    <Card
      title={rows.length > 0 ? t.keyCount(inside.length - Number(inside[0] === folder)) : t.contents}
      aside={inside.length > 0 && <Actions dc={dc} names={[folder]} />}
    >
      {rows.length > 0 ? (
        <div className="kv-contents">
          <Table label={t.contents} rows={rows} columns={columns} getKey={(row) => row.name} />
        </div>
      ) : (
        <UnlessHidden>
          <Empty icon={FolderOpen} title={t.empty}>
            <p>{t.emptyAdvice}</p>
            <Copyable
              text={['praetor', 'kv', 'put', '-datacenter', dc, ...positional(`${folder}greeting`, 'hello')]
                .map(quote)
                .join(' ')}
            />
          </Empty>
        </UnlessHidden>
      )}
      {inside[0] === folder && (
        <p className="padded small">
          <Link to={paths.kv(dc, `${folder}/edit`)}>{t.folderValue}</Link>
        </p>
      )}
    </Card>
  );
}
