import { settings } from '../api/settings';

/** The DNS name of a service or a node, or undefined if DNS cannot carry one of the labels. */
export function dnsName(dc: string, kind: 'service' | 'node', labels: string[]): string | undefined {
  if (!labels.every((label) => /^\w[\w-]{0,62}$/.test(label))) return undefined;
  return [...labels, kind, dc, settings.DnsDomain.replace(/\.$/, '')].join('.');
}

export function dnsQuery(dc: string, kind: 'service' | 'node', subject: string) {
  // The name of a node may have dots; in the name of a service a dot would separate a tag.
  const name = dnsName(dc, kind, kind === 'node' ? subject.split('.') : [subject]);
  return name ? { name, type: kind === 'node' ? 'ANY' : 'SRV' } : undefined;
}
