import { distinct } from '../catalog/search';

interface Reference {
  Name: string;
  SectionName?: string;
}

/** The leader writes the status of API gateways and routes. */
interface HasStatus {
  Status?: { Conditions?: { Type: string; Status: string; Message: string; Resource?: Reference }[] | null };
}

export interface Listener {
  Name?: string;
  Port: number;
  Protocol: string;
  Hostname?: string;
  TLS?: { Certificates?: Reference[] | null } | null;
  Services?: Reference[] | null;
}

/** A config entry of the kind `api-gateway` or `ingress-gateway`. */
export interface GatewayEntry extends HasStatus {
  Listeners?: Listener[] | null;
}

/** A config entry of the kind `http-route` or `tcp-route`. */
export interface Route extends HasStatus {
  Kind: string;
  Name: string;
  Parents?: Reference[] | null;
  Hostnames?: string[] | null;
  Rules?: { Matches?: { Path?: { Value?: string } }[] | null; Services?: Reference[] | null }[] | null;
  Services?: Reference[] | null;
}

/** The servers ignore the case of names. */
export const refersTo = (reference: Reference | undefined, name: string) =>
  reference?.Name.toLowerCase() === name.toLowerCase();

/** `Conflicted` is the only condition that is bad when it is true. */
const listFaults = ({ Status }: HasStatus) =>
  (Status?.Conditions ?? []).filter((it) => it.Status === (it.Type === 'Conflicted' ? 'True' : 'False'));

export const findListenerFault = (gateway: GatewayEntry, { Name }: Listener) =>
  listFaults(gateway).find(({ Resource }) => Resource?.SectionName === Name)?.Message;

/** If the route itself is invalid, the condition of each gateway says only that the route was not accepted. */
export function findRejection(route: Route, gateway: string): string | undefined {
  const faults = listFaults(route);
  return (faults.find(({ Type }) => Type === 'Accepted') ?? faults.find(({ Resource }) => refersTo(Resource, gateway)))
    ?.Message;
}

export const listCertificates = ({ TLS }: Listener) => (TLS?.Certificates ?? []).map(({ Name }) => Name);

export const listPaths = ({ Rules }: Route) =>
  distinct((Rules ?? []).flatMap(({ Matches }) => Matches ?? []).flatMap(({ Path }) => Path?.Value || []));

export const listServices = (route: Route) =>
  distinct([route, ...(route.Rules ?? [])].flatMap(({ Services }) => Services ?? []).map(({ Name }) => Name));
