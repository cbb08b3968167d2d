"""`praetor apply` is killed, and then loses its leader. A run under `praetor lock` finishes the work."""

from pathlib import Path

import pytest

from harness.clusters import wait_for_leader
from harness.files import make_directory
from harness.processes import Process
from harness.waiting import wait_until

SERVICES = 200


@pytest.mark.full("starts three servers; the unit tests stop a run after each write")
def test_the_next_run_finishes_the_work(servers):
    root = Path(make_directory())
    (root / "config").mkdir()
    (root / "apply.hcl").write_text('datacenter = "dc1"\ncovers = ["config/"]\n')
    for n in range(SERVICES):
        (root / f"config/d{n}.hcl").write_text(f'Kind = "service-defaults"\nName = "s{n}"\nProtocol = "http"\n')
        (root / f"config/r{n}.hcl").write_text(f'Kind = "service-router"\nName = "s{n}"\n')
    leader = wait_for_leader(servers)
    follower = next(it for it in servers if it is not leader)
    env = {"CONSUL_HTTP_ADDR": f"{follower.address}:{follower.http_port}"}

    def start_applying():
        run = Process("apply", [follower.binary, "apply", str(root)], env=env)
        run.start()
        wait_until(lambda: "created" in run.read_log(), "apply has written a config entry")
        return run

    start_applying().kill()
    second = start_applying()
    leader.kill()
    wait_until(lambda: not second.is_running(), "apply exits after the loss of the leader")
    wait_for_leader(servers)

    last = follower.run_cli("lock", "-child-exit-code", "locks/apply", follower.binary, "apply", str(root))
    assert last.returncode == 0, last
    assert follower.run_cli("diff", str(root)).returncode == 0, "no difference remains"
    assert len(follower.try_get("/v1/config/service-router?consistent")) == SERVICES
