"""Keys of autopilot, of the output of checks and of the keyring's files have their effect in a running agent (tests/support/surface/core.tsv)."""

from field import *
import glob

KEY = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s="
a = Agent(
    config={
        "autopilot": {
            "cleanup_dead_servers": False,
            "last_contact_threshold": "3s",
            "max_trailing_logs": 77,
            "min_quorum": 5,
            "server_stabilization_time": "4s",
        },
        "check_update_interval": "0s",
        "check": {"name": "beat", "ttl": "1h"},
        "encrypt": KEY,
        "disable_keyring_file": True,
    }
)

wanted = {
    "CleanupDeadServers": False,
    "LastContactThreshold": "3s",
    "MaxTrailingLogs": 77,
    "MinQuorum": 5,
    "ServerStabilizationTime": "4s",
}
autopilot = a.get("/v1/operator/autopilot/configuration").json
check(wanted.items() <= autopilot.items(), "the first leader writes the keys of autopilot", autopilot)

# Only the output changes with the second note. By default that is written after minutes.
output = lambda: next((c["Output"] for c in a.get("/v1/health/node/n0").json if c["CheckID"] == "beat"), None)
for note in ("first", "second"):
    a.put("/v1/agent/check/pass/beat?note=" + note)
    check(until(lambda: output() == note), f"check_update_interval lets the {note} output reach the catalog", output())

keyrings = lambda agent: glob.glob(agent.data + "/serf/*.keyring")
check(keyrings(Agent(which=1, config={"encrypt": KEY})), "an agent keeps its keyring in files")
check(not keyrings(a), "but not with disable_keyring_file", keyrings(a))
done()
