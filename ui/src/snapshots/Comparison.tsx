import { formatNumber } from '../i18n/format';
import { type Contents, countedKinds } from './inspect';
import { useText } from './messages';

/** What a datacenter holds, beside what it will hold after a restore. */
export function Comparison({ dc, present, file }: { dc: string; present: Contents; file: Contents }) {
  const t = useText();
  const isForeign = file.datacenter !== '' && file.datacenter !== dc;
  return (
    <>
      {isForeign && (
        <p className="notice critical" role="alert">
          <strong>{t.foreign(file.datacenter, dc)}</strong>
        </p>
      )}
      <table>
        <thead>
          <tr>
            <td />
            <th>{t.now}</th>
            <th>{t.inFile}</th>
          </tr>
        </thead>
        <tbody>
          <tr>
            <th scope="row">{t.datacenter}</th>
            <td>{dc}</td>
            <td>{file.datacenter}</td>
          </tr>
          <tr>
            <th scope="row">{t.index}</th>
            <td>{formatNumber(present.index)}</td>
            <td>{formatNumber(file.index)}</td>
          </tr>
          {countedKinds.map((kind) => {
            const [before, after] = [present.counts[kind] ?? 0, file.counts[kind] ?? 0];
            return (
              before + after > 0 && (
                <tr key={kind}>
                  <th scope="row">{t[kind]}</th>
                  <td>{formatNumber(before)}</td>
                  <td>
                    {formatNumber(after)}{' '}
                    {after < before && <span className="badge critical">−{formatNumber(before - after)}</span>}
                  </td>
                </tr>
              )
            );
          })}
        </tbody>
      </table>
    </>
  );
}
