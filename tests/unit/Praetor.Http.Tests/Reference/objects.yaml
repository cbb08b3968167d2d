# The JSON objects that endpoints write field by field, without a record in Praetor.Model.
ObjectId:
  ID: string; The UUID of the object.
LeaderTransfer:
  Success: boolean; This field is always true, because a failed transfer returns an error status.
CompiledChain:
  Chain: DiscoveryChain; The compiled discovery chain.
CARoots:
  ActiveRootID: string; The ID of the root certificate under which new leaf certificates are issued.
  TrustDomain: string; The trust domain in the SPIFFE IDs of this cluster.
  Roots: list of CARoot; All trusted root certificates.
AgentVersion:
  SHA: string; The revision of Praetor.
  BuildDate: timestamp; The time of the release's commit. A build that is not a release has a date in 1970.
  HumanVersion: string; The Consul version that the agent reports to clients.
  FIPS: string; This field is always empty.
AgentSelf:
  Config: AgentIdentity; The agent's name, role and version.
  DebugConfig: map of any; The agent's effective configuration, for debugging.
  Coord: NetworkCoordinate; The agent's network coordinate.
  Member: Member; The agent as a member of the LAN gossip pool.
  Stats: map of map of string; The statistics that `praetor info` prints, by group and name.
  Meta: map of string; The metadata of the agent's node.
  xDS: AgentXds; Tells proxies where to get their configuration. The field is absent if the agent has no gRPC port.
AgentIdentity:
  Datacenter: string; The agent's datacenter.
  PrimaryDatacenter: string; The name of the primary datacenter.
  NodeName: string; The name of the agent's node.
  NodeID: string; The UUID of the agent's node.
  Revision: string; The revision of Praetor.
  Server: boolean; Whether the agent is a server.
  Version: string; The Consul version that the agent reports to clients.
  BuildDate: timestamp; The time of the release's commit. A build that is not a release has a date in 1970.
  BindAddr: string; The agent's `bind_addr`.
AgentXds:
  SupportedProxies: map of list of string; The Envoy versions that Consul 1.16 lists. Praetor also serves newer versions.
  Port: int32; The gRPC port with TLS if that port is enabled, and otherwise the plaintext gRPC port.
  Ports: map of int32; The gRPC ports, with the keys `Plaintext` and `TLS`.
Member:
  Name: string; The node name of the member.
  Addr: string; The IP address for gossip.
  Port: int32; The port for gossip.
  Tags: map of string; The member's gossip tags, for example `role` and `dc`.
  Status: int32; The state, which is 1 for alive, 2 for leaving, 3 for left, or 4 for failed.
  ProtocolMin: int32; The lowest version of the memberlist protocol that the member supports.
  ProtocolMax: int32; The highest version of the memberlist protocol that the member supports.
  ProtocolCur: int32; The version of the memberlist protocol that the member uses.
  DelegateMin: int32; The lowest version of the Serf protocol that the member supports.
  DelegateMax: int32; The highest version of the Serf protocol that the member supports.
  DelegateCur: int32; The version of the Serf protocol that the member uses.
Metrics:
  Timestamp: string; The start of the interval, for example `2026-01-31 12:00:00 +0000 UTC`.
  Gauges: list of Gauge; The metrics that have a current value.
  Points: list of any; This list is always empty.
  Counters: list of MetricSummary; The metrics that count events.
  Samples: list of MetricSummary; The metrics that record measurements, such as durations.
Gauge:
  Name: string; The name of the metric.
  Value: number; The latest value.
  Labels: map of string; The labels of the metric.
MetricSummary:
  Name: string; The name of the metric.
  Count: int64; The number of values in the interval.
  Rate: number; The sum divided by the length of the interval in seconds.
  Sum: number; The sum of the values.
  Min: number; The lowest value.
  Max: number; The highest value.
  Mean: number; The mean of the values.
  Stddev: number; The standard deviation of the values.
  Labels: map of string; The labels of the metric.
AutopilotHealth:
  Healthy: boolean; Whether all servers are healthy.
  FailureTolerance: int32; The number of servers that can fail without a loss of quorum.
  Servers: list of ServerHealth; The health of each server.
ServerHealth:
  ID: string; The Raft ID of the server.
  Name: string; The node name of the server.
  Address: string; The host and port of the server's RPC address.
  SerfStatus: string; The server's gossip state, which is `alive`, `leaving`, `left`, `failed` or `none`.
  Version: string; The Consul version that the server reports.
  Leader: boolean; Whether the server is the leader.
  LastContact: duration; The time since the server's last contact with the leader.
  LastTerm: uint64; The last Raft term that the server has reported.
  LastIndex: uint64; The last known index of the server's Raft log.
  Healthy: boolean; Whether autopilot considers the server healthy.
  Voter: boolean; Whether the server votes in Raft.
  StableSince: timestamp; The time at which `Healthy` last changed.
GossipHealth:
  HealthScore: int32; The agent's estimate of its own gossip problems. Zero is healthy, and a higher number is worse.
  Suspects: list of Suspect; The members that the agent suspects of having failed.
Suspect:
  Name: string; The node name of the member.
  Address: string; The IP address of the member.
