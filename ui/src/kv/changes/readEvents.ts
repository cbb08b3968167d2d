export interface StreamEvent {
  name?: string;
  id?: string;
  data: {
    Index: number;
    Entries?: { Key: string; Value: string | null }[];
    DeletedKeys?: string[];
    Message?: string;
  };
}

/** Yields the complete events of the change stream. The browser's `EventSource` cannot send an ACL token in a header. */
export async function* readEvents(response: Response): AsyncGenerator<StreamEvent> {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let pending = '';
  for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
    const events = (pending + part.value).split('\n\n');
    pending = events.pop() ?? '';
    for (const event of events) {
      const lines = event.split('\n');
      const find = (prefix: string) => lines.find((line) => line.startsWith(prefix))?.slice(prefix.length);
      yield { name: find('event: '), id: find('id: '), data: JSON.parse(find('data: ') ?? '{}') };
    }
  }
}
