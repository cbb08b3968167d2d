export function decodeBase64(base64: string) {
  const binary = atob(base64);
  return new Uint8Array(binary.length).map((_, position) => binary.charCodeAt(position));
}

export function encodeBase64(bytes: Uint8Array): string {
  const sliceLength = 8192; // Each byte is an argument, and a call takes a limited number.
  let binary = '';
  for (let start = 0; start < bytes.length; start += sliceLength)
    binary += String.fromCharCode(...bytes.subarray(start, start + sliceLength));
  return btoa(binary);
}

export const measureDecodedSize = (base64: string) => atob(base64).length;

export const encodeText = (text: string) => encodeBase64(new TextEncoder().encode(text));

/** Returns undefined for a binary value, because a text editor would not preserve its bytes. */
export function decodeText(base64: string): string | undefined {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(decodeBase64(base64));
    return text.includes('\0') ? undefined : text;
  } catch {
    return undefined;
  }
}
