#!/usr/bin/env bash
# Runs the agent as a service of Wine's service control manager, with os_service checks. See README.md.
#
#   tests/end-to-end/platforms/windows-service.sh /ABSOLUTE/PATH/praetor.exe
source "$(dirname "$0")/lib.sh"

# A Wine of its own, whose server stays while only services run.
export WINEPREFIX=$directory/wine WINEDEBUG=-all
end_agents() { wineserver --kill; }
mkdir "$WINEPREFIX"
wineserver --persistent
wine winecfg -v win10 >wine.log 2>&1

cat >agent.hcl <<HCL
server = true
bootstrap = true
node_name = "service"
bind_addr = "127.0.0.1"
data_dir = "Z:$directory/data"
log_file = "Z:$directory/agent.log"
skip_leave_on_interrupt = false
check { name = "running", os_service = "Consul", interval = "1s" }
check { name = "stopped", os_service = "Idle", interval = "1s" }
check { name = "missing", os_service = "Missing", interval = "1s" }
HCL

cp "$1" "$WINEPREFIX/drive_c/praetor.exe"
wine sc.exe create Idle binPath= 'C:\idle.exe'
wine sc.exe create Consul binPath= "C:\\praetor.exe agent -config-file=Z:$directory/agent.hcl"
wine sc.exe create Broken binPath= 'C:\praetor.exe agent -config-file=C:\missing.hcl'
wine sc.exe start Broken || true
expect "an agent that fails is reported as failed" 'WIN32_EXIT_CODE +: 1067' wine sc.exe query Broken
expect "the start" "started successfully" wine net.exe start Consul
expect "a service that runs" 'Consul\\" is healthy' get health/state/passing
expect "a service that is stopped" 'Idle\\" is stopped' get health/state/critical
expect "a service that does not exist" 'Missing\\" does not exist' get health/state/critical
expect "a write" true put kv/key kept

wine sc.exe stop Consul
expect "the agent leaves its pool" '^leave' cat data/serf/local.snapshot
expect "the agent ends" "Failed to connect" get status/leader
expect "a requested stop is no failure" 'WIN32_EXIT_CODE +: 0 ' wine sc.exe query Consul
expect "a second start" "started successfully" wine net.exe start Consul
expect "the data after it" kept get 'kv/key?raw'
