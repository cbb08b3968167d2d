#!/usr/bin/env bash
# `praetor demo`: each button changes the shop's real traffic, and no process or file is left at the end.
source "$(dirname "$0")/lib.sh"
hosts laptop=10.0.0.11
mkdir "$work/tmp"
export TMPDIR=$work/tmp

press() { on laptop curl -fsS -X PUT "localhost:8550/demo/$1"; }
state() { on laptop curl -fsS localhost:8550/demo/state | jq -e "$1"; }
# responds SERVICE TEXT: whether all calls of the last two seconds had this response.
responds() { state "[.calls[] | select(.service == \"$1\" and .second > now - 3) | .answer] | unique == [\"$2\"]"; }
nothing_is_left() {
  count 0 . ip netns pids "$prefix-laptop"
  count 0 . ls -A "$work/tmp"
}

on laptop consul demo >"$work/laptop.log" 2>&1 &
echo $! >"$work/laptop.pid"
# After a failure too, the demo ends its own children.
trap 'status=$?; stop laptop TERM 2>/dev/null || true; set +e; (exit $status); finish' EXIT
eventually "the demo has started" grep Ctrl-C "$work/laptop.log"
output '^\[\]$' on laptop curl -fsS localhost:8500/v1/health/state/critical
eventually "the shop works" responds storefront storefront-v1
count 4 alive on laptop consul members
output 'name="praetor-demo"' on laptop curl -fsSL localhost:8550
output true on laptop curl -fsS -X PUT -d value localhost:8550/v1/kv/key
output 403 on laptop curl -si -X PUT -H 'Origin: http://attacker.example' localhost:8550/v1/kv/key
output 403 on laptop curl -si -X PUT -H 'Host: attacker.example' localhost:8550/demo/servers/kill

press servers/kill
eventually "another server leads" state '[.servers[].role] | sort == ["follower", "killed", "leader"]'
eventually "the election is measured" state '.experiment | .milliseconds > 0 and .calls > 0 and .failed == 0'
eventually "the catalog is version 1" responds catalog catalog-v1
press canary/100
eventually "the catalog is version 2" responds catalog catalog-v2
press checkout/deny
eventually "the call is denied" responds checkout 'RBAC: access denied'
press checkout/allow
press payments/break
eventually "the other instance serves all payments" responds payments payments-2
eventually "the other instance has the lock" output payments-2 on laptop consul kv get shop/payments/settlement-lock
press payments/repair
eventually "the repaired instance is called" state '.experiment.milliseconds > 0'
on laptop consul kv put shop/catalog/delay-ms 20000
eventually "the shop follows its setting" responds catalog 'no response'
on laptop consul kv put shop/catalog/delay-ms 10
press servers/start
eventually "the shop works again" responds storefront storefront-v1
eventually "the server is back" count 4 alive on laptop consul members
stop laptop INT
nothing_is_left

# Beside another agent it fails, and changes nothing there.
start laptop -dev
eventually "another agent has the ports" on laptop consul kv put a b
output 'in use' bash -c '! on laptop consul demo'
count 0 . on laptop consul config list -kind service-intentions
stop laptop INT
nothing_is_left
