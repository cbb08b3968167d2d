/** Whether Go can parse the text as a duration that is not negative. There is no unit for days. */
export const isDuration = (text: string) => /^(0|((\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h))+)$/.test(text);

const unitSeconds: Record<string, number> = { ns: 1e-9, us: 1e-6, µs: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600 };

/** The text must pass `isDuration`. */
export const parseSeconds = (duration: string) =>
  [...duration.matchAll(/([\d.]+)([^\d.]+)/g)].reduce(
    (sum, [, number, unit = '']) => sum + Number(number) * (unitSeconds[unit] ?? 0),
    0,
  );

/** Whether the text is an IP address or a host name, without a port, a scheme or brackets. */
export function isHost(text: string) {
  if (text.includes(':')) return /^[\da-f:.]+$/i.test(text) && URL.canParse(`http://[${text}]`);
  if (/^[\d.]+$/.test(text)) return /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){4}$/.test(`${text}.`);
  return text.length <= 254 && /^(\w[\w-]{0,62}\.)+$/.test(text.endsWith('.') ? text : `${text}.`);
}
