/** Whether Go can parse the text as a duration that is not negative. There is no unit for days. */
export const isDuration = (text: string) => /^(0|((\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h))+)$/.test(text);

/** Whether the text is an IP address or a host name, without a port, a scheme or brackets. */
export function isHost(text: string) {
  if (text.includes(':')) return /^[\da-f:.]+$/i.test(text) && URL.canParse(`http://[${text}]`);
  if (/^[\d.]+$/.test(text)) return /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){4}$/.test(`${text}.`);
  return text.length <= 254 && /^(\w[\w-]{0,62}\.)+$/.test(text.endsWith('.') ? text : `${text}.`);
}
