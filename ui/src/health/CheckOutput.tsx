import { Link } from '../routing/Link';
import { paths } from '../routing/paths';
import { formatOutput } from './output';

const parts = /(.*?)(?:(https?:\/\/[^\s"<>]*[\w/])|(\d{1,3}(?:\.\d{1,3}){3}:\d+)|$)/gs;

/** A URL opens in another tab, and an address leads to the services that are registered with it. */
export function CheckOutput({ dc, output }: { dc: string; output: string }) {
  return (
    <pre>
      {Array.from(formatOutput(output).matchAll(parts), ({ 1: text, 2: url, 3: address, index }) => (
        <span key={index}>
          {text}
          {url && (
            <a href={url} target="_blank" rel="noreferrer">
              {url}
            </a>
          )}
          {address && <Link to={paths.search(dc, address)}>{address}</Link>}
        </span>
      ))}
    </pre>
  );
}
