// English and Chinese write numbers and 24-hour times alike, so these do not depend on the language.
const numbers = new Intl.NumberFormat('en', { maximumFractionDigits: 1 });

export const formatNumber = (value: number) => numbers.format(value);

/** For English texts: `1 key`, `5,000 keys`. */
export const plural = (count: number, noun: string) => `${formatNumber(count)} ${noun}${count === 1 ? '' : 's'}`;

export const formatTime = (time: number) => new Date(time).toTimeString().slice(0, 8);

/** Formats a time as `2026-03-01 14:05` in the user's time zone. The Swedish locale has this format. */
export const formatDate = (time: string) => new Date(time).toLocaleString('sv').slice(0, 16);

export const formatDateWithSeconds = (time: string) => new Date(time).toLocaleString('sv');

export const formatMilliseconds = (value: number) => `${value < 1 ? value.toFixed(2) : formatNumber(value)} ms`;

export function formatBytes(bytes: number): string {
  if (bytes < 1024) return `${bytes} B`;
  return bytes < 1024 ** 2 ? `${formatNumber(bytes / 1024)} KiB` : `${formatNumber(bytes / 1024 ** 2)} MiB`;
}

export function formatAddress(host: string, port: number | undefined): string {
  if (!port) return host;
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Orders `web-2` before `web-10`. */
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;
