// The fields of API responses that the web UI reads.

export interface Check {
  Node: string;
  CheckID: string;
  Name: string;
  Status: string;
  Output: string;
  Notes: string;
  Type: string;
  /** Empty for a node check, which applies to every instance on the node. */
  ServiceID: string;
  ServiceName: string;
  Interval?: string;
  /** Only a check that was registered through the catalog has these fields. */
  Definition?: { HTTP?: string; TCP?: string; Interval?: string };
  ModifyIndex: number;
}

export interface Service {
  ID: string;
  Service: string;
  Kind?: string;
  Tags: string[] | null;
  Address: string;
  Port?: number;
  TaggedAddresses?: Record<string, { Address: string; Port: number }>;
  Meta: Record<string, string> | null;
  Weights?: { Passing: number; Warning: number } | null;
  Proxy?: { DestinationServiceID?: string; Upstreams?: Upstream[] };
}

export interface Upstream {
  DestinationName: string;
  DestinationType?: string;
  DestinationPeer?: string;
  Datacenter?: string;
  LocalBindAddress?: string;
  LocalBindPort?: number;
  LocalBindSocketPath?: string;
}

export interface CatalogNode {
  ID: string;
  Node: string;
  Address: string;
  TaggedAddresses: Record<string, string> | null;
  Meta: Record<string, string> | null;
}

/** An entry of /v1/internal/ui/nodes. */
export interface NodeDump extends CatalogNode {
  Services: Service[] | null;
  Checks: Check[] | null;
}

/** An entry of /v1/health/service. The checks include those of the node. */
export interface Instance {
  Node: CatalogNode;
  Service: Service;
  Checks: Check[];
}
