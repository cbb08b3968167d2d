import { setTimeout } from 'node:timers/promises';

export interface Agent {
  name: string;
  address: string;
  pid: number;
}

export const buildAgentUrl = (agent: Agent) => `http://${agent.address}:8500`;

export const managementSecret = '5ec00000-0000-4000-8000-000000000001';

/** The running agents: server-1 to server-3 and the client app-1 in dc1, dr-1, the server of dc2, and the clusters `secured` and `mesh`. */
export class Clusters {
  constructor(
    readonly agents: Agent[],
    private readonly entry = { name: 'app-1', secret: '' },
  ) {}

  /** Sends to secure-1, which denies by default, with the management token. */
  get secured() {
    return new Clusters(this.agents, { name: 'secure-1', secret: managementSecret });
  }

  /** Sends to mesh-1, the server of another cluster, in which proxies carry real calls. */
  get mesh() {
    return new Clusters(this.agents, { name: 'mesh-1', secret: '' });
  }

  /** The agent that serves the web UI in the tests. */
  get url() {
    return buildAgentUrl(this.agent(this.entry.name));
  }

  agent(name: string): Agent {
    const agent = this.agents.find((candidate) => candidate.name === name);
    if (!agent) throw new Error(`The clusters has no agent ${name}.`);
    return agent;
  }

  async get<T>(target: string): Promise<T> {
    return JSON.parse(await this.send('GET', target));
  }

  put(target: string, body?: unknown) {
    return this.send('PUT', target, body);
  }

  /** Sends a string as it is and anything else as JSON. Throws unless the status is 2xx. */
  async send(method: string, target: string, body?: unknown): Promise<string> {
    const response = await fetch(new URL(target, this.url), {
      method,
      headers: this.entry.secret ? { 'X-Consul-Token': this.entry.secret } : {},
      body: typeof body === 'string' ? body : JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${target}: ${response.status} ${text}`);
    return text;
  }

  /** Applies any number of operations, in transactions of the largest size that the API takes. */
  async transact(operations: unknown[]) {
    for (let start = 0; start < operations.length; start += 128)
      await this.put('/v1/txn', operations.slice(start, start + 128));
  }

  putKeys(entries: [key: string, value: string][]) {
    return this.transact(
      entries.map(([Key, value]) => ({ KV: { Verb: 'set', Key, Value: Buffer.from(value).toString('base64') } })),
    );
  }

  async leader(): Promise<Agent> {
    const address = await this.get<string>('/v1/status/leader');
    const leader = this.agents.find((agent) => address === `${agent.address}:8300`);
    if (!leader) throw new Error('dc1 has no leader.');
    return leader;
  }
}

/** Waits until a condition holds. An error counts as "not yet", and the last one is reported. */
export async function until(what: string, condition: () => Promise<unknown>) {
  let cause: unknown;
  for (const deadline = Date.now() + 180_000; Date.now() < deadline; await setTimeout(200)) {
    try {
      if (await condition()) return;
    } catch (error) {
      cause = error;
    }
  }
  throw new Error(`Timed out waiting until ${what}.`, { cause });
}
