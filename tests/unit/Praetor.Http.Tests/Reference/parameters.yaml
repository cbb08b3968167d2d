# The query parameters that many operations share. An operation has those that its route declares.
dc: string; The datacenter that handles the request. The default is the agent's datacenter.
stale: flag; Lets any server respond, even without a leader. The result can be out of date.
consistent: flag; Makes the leader confirm its leadership before it responds. You cannot also set `stale` or `cached`.
max_stale: >-
  duration; Turns on `stale`, but repeats the read at the leader if the responding server has not heard from the
  leader for longer than this time. By default, a stale read has no such limit.
leader: flag; Uses the default consistency mode even if the agent has `discovery_max_stale` set.
index: uint64; Waits until the result changes. Pass the `X-Consul-Index` header of the previous response.
wait: duration; The longest time to wait with `index`. By default, the wait is 5 minutes and the maximum is 10 minutes.
filter: string; Returns only the results that match this filter expression.
cached: flag; Lets the agent respond from its cache. The `X-Cache` header of the response is `HIT` or `MISS`.
near: string; Sorts the results by estimated round-trip time from this node. `_agent` means the agent's own node.
node-meta: list of string; Selects the nodes that have this metadata, as `key:value`. Repeat it to require several pairs.
tag: list of string; Selects the instances that have this tag. Repeat it to require several tags.
merge-central-config: flag; Merges `proxy-defaults` and `service-defaults` into the returned proxies and gateways.
praetor-agent: >-
  string; The agent that the request is meant for, as `DATACENTER/NODE`. Any other agent returns status 409 and
  changes nothing. Use this parameter behind a load balancer. Consul does not have it.
