/** The settings that the agent writes into index.html. */
interface Settings {
  ContentPath: string;
  /** The path below which a reverse proxy serves the agent, or empty. `ContentPath` begins with it. */
  ProxyPrefix: string;
  LocalDatacenter: string;
  PrimaryDatacenter: string;
  NodeName: string;
  Version: string;
  DnsDomain: string;
  DnsPort: number;
  AclsEnabled: boolean;
  MeshEnabled: boolean;
  MetricsProvider: string;
  MetricsProxyEnabled: boolean;
  DashboardUrlTemplates: { service?: string } | null;
}

const meta = (name: string) => document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content ?? '';

export const settings: Settings = JSON.parse(meta('praetor-settings'));

/** The part of an API URL before `/v1/`. */
export const apiRoot = location.origin + settings.ProxyPrefix;

/** Whether `praetor demo` relays this page, and therefore also serves the demo's buttons. */
export const isDemo = meta('praetor-demo') === 'true';

/** The Content-Security-Policy accepts only those <style> elements that carry this value. */
export const cspNonce = meta('csp-nonce');
