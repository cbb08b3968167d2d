"""Keys of autopilot, of the output of checks and of the keyring's files have their effect in a running agent
(tests/support/surface/core.tsv).
"""

import glob

from harness.agents import Agent
from harness.waiting import wait_for_value

KEY = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s="


def list_keyring_files(agent):
    return glob.glob(agent.data_dir + "/serf/*.keyring")


def test_autopilot_and_file_settings():
    agent = Agent(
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
    autopilot = agent.get("/v1/operator/autopilot/configuration").json
    assert wanted.items() <= autopilot.items(), "the first leader writes the keys of autopilot"

    # Only the output changes with the second note. By default that is written after minutes.
    def read_output():
        return next((c["Output"] for c in agent.get("/v1/health/node/n0").json if c["CheckID"] == "beat"), None)

    for note in ("first", "second"):
        agent.put("/v1/agent/check/pass/beat?note=" + note)
        wait_for_value(read_output, note, f"check_update_interval lets the {note} output reach the catalog")
    assert list_keyring_files(Agent(host=1, config={"encrypt": KEY})), "an agent keeps its keyring in files"
    assert not list_keyring_files(agent), "an agent with disable_keyring_file writes no keyring"
