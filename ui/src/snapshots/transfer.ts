import { ApiError, rejectProxyResponse } from '../api/ApiError';
import { authorization } from '../api/client';
import { apiRoot } from '../api/settings';
import { type Query, withQuery } from '../api/url';

/** Downloads a snapshot, or restores `file` if given. Avoids `fetch`, which does not report upload progress. */
export async function transferSnapshot(query: Query, file?: File, onProgress?: (bytes: number) => void): Promise<Blob> {
  const request = new XMLHttpRequest();
  request.open(file ? 'PUT' : 'GET', withQuery(`${apiRoot}/v1/snapshot`, query));
  for (const [name, value] of Object.entries(authorization())) request.setRequestHeader(name, value);
  request.responseType = 'blob';
  (file ? request.upload : request).addEventListener('progress', (event) =>
    onProgress?.((event as ProgressEvent).loaded),
  );
  await new Promise((resolve) => {
    request.onloadend = resolve;
    request.send(file);
  });
  rejectProxyResponse(request.status, (name) => request.getResponseHeader(name));
  const reply: Blob = request.response ?? new Blob();
  if (request.status !== 200) throw new ApiError(request.status, await reply.text());
  return reply;
}

export const snapshotName = (prefix: string) => `${prefix}-${new Date().toISOString().replace(/[-:]|\.\d+/g, '')}.snap`;
