import { formatError, Interruption } from '../../api/ApiError';

/** Converts the form's draft to a request body. Fields that the web UI does not know are preserved. */
export function toRequestBody(draft: object): string {
  return JSON.stringify(draft, (name, value) => {
    if (name === 'Datacenters' && Array.isArray(value)) return value.filter(Boolean);
    if (typeof value === 'string' && /^(Service|Node|Bind)?Name$/.test(name)) return value.trim();
    if (name === 'ExpirationTTL' || name === 'MaxTokenTTL') return value || undefined;
    return name === 'Config' && typeof value === 'string' ? parseConfig(value) : value;
  });
}

function parseConfig(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new Interruption(`Config: ${formatError(error)}`);
  }
}
