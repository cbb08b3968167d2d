# shellcheck shell=bash disable=SC2154 # prove.sh sets the shared variables.
# methods: every RPC method of the core beside its HTTP counterpart. Writes go over RPC, and HTTP must show their effect.
#
# These have no counterpart, since only agents call them: Status.Ping, Status.RaftStats, Catalog.ServiceList,
# PreparedQuery.ExecuteRemote, ConfigEntry.ListAll and ConfigEntry.ResolveServiceConfig. The last four are compared with a route
# that shows the same facts.

# JSON leaves out many empty fields that msgpack has, so neither side keeps them. A response with nothing else fails its
# proof.
filled='def filled: select(IN(null, "", 0, false, [], {}) | not); walk(if type == "object" then map_values(filled) else . end) | filled'

in_dc1() { call "$1" "{\"Datacenter\": \"dc1\"${2:+, $2}}"; }
# shown FILTER PATH [CURL_ARGUMENTS]
shown() { http 1 "${@:2}" | jq -S -c "$1 | $filled"; }
shows() { [ -n "$(shown "$@")" ]; }

# Each row of the standard input: METHOD; fields of the request; HTTP path; jq condition that the write makes true.
# shellcheck disable=SC2086 # The path is followed by arguments for curl.
prove_writes() {
    local method fields path condition
    while IFS=';' read -r method fields path condition; do
        if shows "$condition" $path 2> /dev/null; then result 1 "methods: $method has nothing to change"; fi
        in_dc1 "$method" "$fields" | jq -r '.error // empty'
        until_true 60 "methods: $method shows in$path" shows "$condition" $path
    done
}

# Each row: METHOD; fields of the request; part of the reply; HTTP path with curl's arguments; jq filter for both (default: all).
prove_reads() {
    local method fields part path filter
    while IFS=';' read -r method fields part path filter; do
        # Repeated, since the servers' own writes can come between the two requests.
        until_true 60 "methods: $method equals$path" agrees || printf '        %s\n' "$by_rpc" "$by_http"
    done
}

# shellcheck disable=SC2086 # The path is followed by arguments for curl.
agrees() {
    by_rpc=$(in_dc1 "$method" "$fields" | jq -S -c ".reply | $part | ${filter:-.} | $filled")
    by_http=$(shown "${filter:-.}" $path)
    [ -n "$by_rpc" ] && [ "$by_rpc" = "$by_http" ]
}

prove_methods() {
    local service='"Service": {"Service": "api", "Port": 80, "Tags": ["v1"], "Meta": {"a": "b"}}'
    local check='"Check": {"CheckID": "up", "Name": "Up", "ServiceID": "api", "Status": "warning", "Output": "slow"}'
    local coordinate='"Coord": {"Vec": [0.5, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0, 0.0], "Error": 1.5, "Height": 0.25}'
    local key=AAECAwQFBgcICQoLDA0ODw== autopilot session query
    autopilot=$(in_dc1 Operator.AutopilotGetConfiguration | jq -c '.reply | .MaxTrailingLogs = 321')
    prove_writes <<ROWS
Catalog.Register; "Node": "m", "Address": "192.0.2.7", $service, $check; health/service/api; .[0].Checks[0].Output == "slow"
Coordinate.Update; "Node": "m", $coordinate; coordinate/node/m; .[0].Coord.Vec[0] == 0.5
KVS.Apply; "Op": "set", "DirEnt": {"Key": "m/a", "Value": "1", "Flags": 7}; kv/m/a?raw; . == 1
Txn.Apply; "Ops": [{"KV": {"Verb": "set", "DirEnt": {"Key": "m/b/c", "Value": "2"}}}]; kv/m/b/c?raw; . == 2
Session.Apply; "Op": "create", "Session": {"Node": "m", "TTL": "1h"}; session/node/m; .[0].TTL == "1h"
PreparedQuery.Apply; "Op": "create", "Query": {"Name": "q", "Service": {"Service": "api"}}; query; .[0].Name == "q"
Internal.EventFire; "Name": "fired", "Payload": {"\$pack": [{"ID": "00000000-0000-0000-0000-000000000001", "n": "fired", "v": 1}]}; event/list; .[0].Name == "fired"
Internal.KeyringOperation; "Operation": "install", "Key": "$key"; operator/keyring; all(.Keys["$key"])
Operator.AutopilotSetConfiguration; "Config": $autopilot; operator/autopilot/configuration; .MaxTrailingLogs == 321
ROWS
    change_entry ConfigEntry.Apply upsert 1
    session=$(http 1 session/node/m | jq -r '.[0].ID')
    query=$(http 1 query | jq -r '.[0].ID')
    prove_reads <<ROWS
Status.Leader;; .; status/leader
Status.Peers;; .; status/peers
Catalog.ListDatacenters;; .; catalog/datacenters
Catalog.ListNodes;; .Nodes; catalog/nodes
Catalog.ListServices;; .Services; catalog/services
Catalog.ServiceList;; .Services | INDEX(.Name); catalog/services; keys
Catalog.ServiceNodes; "ServiceName": "api"; .ServiceNodes; catalog/service/api
Catalog.NodeServices; "Node": "m"; .NodeServices; catalog/node/m
Catalog.NodeServiceList; "Node": "m"; .NodeServices; catalog/node-services/m
Health.ServiceNodes; "ServiceName": "api"; .Nodes; health/service/api
Health.NodeChecks; "Node": "m"; .HealthChecks; health/node/m
Health.ServiceChecks; "ServiceName": "api"; .HealthChecks; health/checks/api
Health.ChecksInState; "State": "warning"; .HealthChecks; health/state/warning
KVS.Get; "Key": "m/a"; .Entries | .[].Value |= @base64; kv/m/a
KVS.List; "Key": "m/"; .Entries | .[].Value |= @base64; kv/m/?recurse
KVS.ListKeys; "Prefix": "m/", "Seperator": "/"; .Keys; kv/m/?keys&separator=/
Txn.Read; "Ops": [{"KV": {"Verb": "get", "DirEnt": {"Key": "m/a"}}}]; .Results[].KV.Value |= @base64; txn -X PUT -d [{"KV":{"Verb":"get","Key":"m/a"}}]; .Results
Session.Get; "SessionID": "$session"; .Sessions; session/info/$session
Session.List;; .Sessions; session/list
Session.NodeSessions; "Node": "m"; .Sessions; session/node/m
Session.Renew; "SessionID": "$session"; .Sessions; session/renew/$session -X PUT
Coordinate.ListDatacenters;; .; coordinate/datacenters
Coordinate.ListNodes;; .Coordinates; coordinate/nodes
Coordinate.Node; "Node": "m"; .Coordinates; coordinate/node/m
PreparedQuery.Get; "QueryID": "$query"; .Queries; query/$query
PreparedQuery.List;; .Queries; query
PreparedQuery.Explain; "QueryIDOrName": "q"; .; query/q/explain; .Query
PreparedQuery.Execute; "QueryIDOrName": "q"; .; query/q/execute; {Service, Nodes, DNS, Datacenter, Failovers}
PreparedQuery.ExecuteRemote; "Query": {"Service": {"Service": "api"}}; .; query/q/execute; .Nodes
Internal.KeyringOperation; "Operation": "list"; .Responses; operator/keyring
Operator.RaftGetConfiguration;; .; operator/raft/configuration
Operator.AutopilotGetConfiguration;; .LastContactThreshold |= "\(. / 1e6)ms" | .ServerStabilizationTime |= "\(. / 1e9)s"; operator/autopilot/configuration
Operator.ServerHealth;; .; operator/autopilot/health; del(.Servers[] | .LastContact, .StableSince, .SerfStatus)
Operator.AutopilotState;; .Servers[] |= .Server + .Stats + .Health + {Status: .State}; operator/autopilot/state; .Servers[] |= {ID, Name, Address, Status, Healthy, LastTerm}
Operator.Usage;; .; operator/usage; .Usage
ConfigEntry.Get; "Kind": "service-defaults", "Name": "api"; .["\$pack"][1]; config/service-defaults/api
ConfigEntry.List; "Kind": "service-defaults"; [.. | .Entries? | arrays][0]; config/service-defaults
ConfigEntry.ListAll; "Kinds": ["service-defaults"]; [.. | objects | select(.Name)]; config/service-defaults
ConfigEntry.ResolveServiceConfig; "Name": "api"; {Protocol: .["\$pack"][0].ProxyConfig.protocol}; config/service-defaults/api; .Protocol
ROWS
    change_entry ConfigEntry.Delete delete 0
    prove_writes <<< 'Catalog.Deregister; "Node": "m"; catalog/nodes; all(.Node != "m")'
}

# change_entry METHOD OPERATION COUNT: HTTP lists the entry COUNT times afterwards. The request is a byte string, which fits no row.
change_entry() {
    call "$1" '{"$pack": ["service-defaults", {"Datacenter": "dc1", "Op": "'"$2"'",
        "Entry": {"Kind": "service-defaults", "Name": "api", "Protocol": "grpc"}}]}' > /dev/null
    equal "methods: $1 shows in config/service-defaults" "$3" "$(http 1 config/service-defaults | jq 'map(select(.Name == "api")) | length')"
}

# The leader adds a live member to the cluster again, so the servers to remove have failed. As read replicas they cost
# no quorum.
prove_removals() {
    local n
    start_group 1
    http 1 operator/autopilot/configuration -X PUT -d '{"CleanupDeadServers": false}' > /dev/null
    for n in 2 3; do start_consul $n 0 ', "read_replica": true'; done
    until_true 60 "methods: two more servers are in the group" shows '.Servers | length == 3' operator/raft/configuration
    for n in 2 3; do stop s$n KILL; done
    until_true 90 "methods: they have failed" shows 'map(select(.Status == 4)) | length == 2' agent/members
    prove_writes <<ROWS
Operator.RaftRemovePeerByAddress; "Address": "$net.2:8300"; operator/raft/configuration; all(.Servers[]; .Node != "s2")
Operator.RaftRemovePeerByID; "ID": "$(cat "$work/s3/data/node-id")"; operator/raft/configuration; .Servers | length == 1
ROWS
}
