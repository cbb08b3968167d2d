import { ApiError } from '../api/ApiError';
import { authorization } from '../api/client';
import { type Query, withQuery } from '../api/url';

/** Downloads a snapshot or, given a file, restores it. Not by `fetch`, which reports no progress of an upload. */
export async function transferSnapshot(
  query: Query,
  file: File | undefined,
  onProgress: (bytes: number) => void,
): Promise<Blob> {
  const request = new XMLHttpRequest();
  const url = new URL(withQuery('/v1/snapshot', query), location.origin).href;
  request.open(file ? 'PUT' : 'GET', url);
  for (const [name, value] of Object.entries(authorization())) request.setRequestHeader(name, value);
  request.responseType = 'blob';
  (file ? request.upload : request).addEventListener('progress', (event) =>
    onProgress((event as ProgressEvent).loaded),
  );
  await new Promise((resolve) => {
    request.onloadend = resolve;
    request.send(file);
  });
  const answer: Blob = request.response ?? new Blob();
  if (request.status !== 200) throw new ApiError(request.status, await answer.text());
  if (request.responseURL !== url || answer.type.startsWith('text/html'))
    throw new ApiError(502, 'The answer is not from the agent. A proxy may ask you to sign in: reload the page.');
  return answer;
}
