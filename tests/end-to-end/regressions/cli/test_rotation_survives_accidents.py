"""Rotations of the servers' CA and of an agent token with steps in the wrong order, interruptions and missing nodes.

The agents do not run as a systemd service here, so a step stops where it would restart the agent. That is also the state
after a step was killed.
"""

import glob
import os
import re
import shutil
import uuid

import pytest

from harness import server_port
from harness.clusters import list_voters, wait_for_leader
from harness.files import make_directory
from harness.machines import Machine
from harness.waiting import wait_until

SETTINGS = {"retry_interval": "1s", "leave_on_terminate": False, "autopilot": {"cleanup_dead_servers": False}}


def run(agent, *command, **more):
    got = agent.run_cli(*command, **more)
    assert got.returncode == 0, f"{' '.join(command)}: {got.err}"
    return got.out


def join(host, node, token):
    machine = Machine(host, node, SETTINGS)
    assert machine.set_up("join", "-", input=token).returncode == 0, f"{node} joins"
    machine.start()
    return machine


def find_key(text):
    return re.search(r"praetor-recovery1\S+", text)[0]


def read_files(machine):
    return {it: open(it).read() for it in glob.glob(f"{machine.config_dir}/tls/*.pem")}


@pytest.mark.full(reason="it restarts three servers twice, and waits for gossip to detect two stopped nodes")
@pytest.mark.timeout(1200)
def test_rotation_of_the_servers_ca():
    def step(machine, name):
        path = f"{directory}/ca-key.pem" if name == "use" else f"{directory}/ca.pem"
        return machine.run_cli("machine", "ca", name, "-config-dir", machine.config_dir, path)

    def succeeds(machine, name):
        got = step(machine, name)
        assert got.returncode == 0, f"{name} succeeds on {machine.node}: {got.err}"

    def is_rejected(machine, name, words):
        before = read_files(machine)
        got = step(machine, name)
        assert got.returncode == 1 and words in got.err, f"{name} on {machine.node} fails with {words}: {got.err}"
        assert read_files(machine) == before, "a rejected step changes nothing"

    def needs_restart(machine, name):
        got = step(machine, name)
        assert got.returncode == 1 and "Restart the agent" in got.err, f"{name} asks for a restart: {got.err}"

    def restart(machine, name):
        needs_restart(machine, name)
        machine.stop()
        machine.start()
        succeeds(machine, name)

    def list_backups():
        return sorted(it.removesuffix(".identity") for it in glob.glob(f"{backups}/*.identity"))

    def opens(backup, key):
        return s1.run_cli("snapshot", "decrypt", backup, "-", input=key).returncode == 0

    def back_up_on(server):
        def leads():
            if wait_for_leader([s1, s2]) is not server:
                server.request("POST", "/v1/operator/raft/transfer-leader", headers=server.management_headers)
            return wait_for_leader([s1, s2]) is server

        wait_until(leads, f"{server.node} leads", pause=2)
        count = len(list_backups())
        run(server, "settings", "backup-encryption", "on", input=new_key if server is s1 else old_key)
        wait_until(lambda: len(list_backups()) > count + 1, f"{server.node} takes a backup")
        return list_backups()[-1]

    s1 = Machine(0, "s1", SETTINGS)
    for_servers, for_clients = s1.init()
    old_key = find_key(s1.init_output)
    s2, s3 = join(1, "s2", for_servers), join(2, "s3", for_servers)
    c1, c2 = join(3, "c1", for_clients), join(4, "c2", for_clients)
    wait_until(lambda: len(list_voters(s1)) == 3, "three servers vote")
    backups, directory = make_directory(), f"{make_directory()}/next"
    run(s1, "settings", "backup-encryption", "on", input=old_key)
    old_certificate = shutil.copy(f"{s3.data_dir}/server.pem", make_directory())

    s3.kill()
    c2.kill()
    new = ("machine", "ca", "new", "-config-dir", s1.config_dir)
    new_key = find_key(run(s1, *new, directory))
    assert "Nothing to do" in s1.run_cli(*new, directory).err, "a repeated command keeps the CA"
    is_rejected(s1, "use", "first run `praetor machine ca trust`")
    succeeds(c1, "trust")
    wait_until(lambda: "trust two CAs: c1" in s1.run_cli("status").out, "status lists the nodes of the rotation")
    assert "unfinished" in s1.run_cli(*new, make_directory()).err, "no second rotation begins"
    succeeds(s1, "trust")
    wait_until(lambda: run(s1, "members").count("failed") == 2, "gossip detects the stopped nodes")
    is_rejected(s1, "use", "do not trust the new CA yet: s2.")
    succeeds(s2, "trust")
    is_rejected(s1, "use", "would cost the quorum, because these servers do not respond: s3")
    run(s1, "force-leave", "s3")
    wait_until(lambda: len(list_voters(s1)) == 2, "the stopped server no longer votes")

    needs_restart(s1, "use")
    restart(s1, "use")
    is_rejected(c1, "finish", "still use the other CA: s2.")
    run(s1, "settings", "backups", "-interval", "3s", "-retain", "0", backups)
    assert opens(back_up_on(s1), new_key), "a leader with the new CA uses the new recovery key"
    from_the_middle = back_up_on(s2)
    assert opens(from_the_middle, old_key), "a leader with the old CA uses the old recovery key"
    run(s1, "settings", "backups", "-retain", "0", backups)
    restart(s2, "use")

    connection = server_port.connect(s1.address, old_certificate)
    assert connection, "the old CA is trusted until the last step"
    needs_restart(s1, "finish")
    restart(s1, "finish")
    assert not server_port.responds(connection), "the connection of the old CA is closed"
    assert not server_port.connect(s1.address, old_certificate), "the old CA opens no new connection"
    restart(s2, "finish")
    succeeds(c1, "finish")
    assert all(opens(it, old_key) or opens(it, new_key) for it in list_backups()), "every backup opens"
    got = Machine(5, "spare").set_up("init", "-restore", from_the_middle, input=old_key)
    assert "still responds" in got.err, f"a finished server prevents a second cluster: {got.err}"

    c2.start(wait=False)
    s3.start(wait=False)
    wait_until(lambda: "`praetor machine ca` trust and finish" in c2.read_log(), "the client agent names the steps")
    wait_until(lambda: "`praetor machine ca` trust, use" in s3.read_log(), "the server names the steps")
    recovery = re.search(r'agent_recovery = "(.*)"', open(f"{s3.config_dir}/praetor-secrets.hcl").read())[1]
    wait_until(lambda: "ca` trust, use" in s3.run_cli("status", "-token", recovery).out, "status names the steps")
    succeeds(c2, "trust")
    succeeds(s3, "trust")
    restart(s3, "use")
    restart(s3, "finish")
    restart(c2, "finish")
    wait_until(lambda: len(list_voters(s1)) == 3, "the server votes again")
    run(c2, "kv", "put", "color", "blue")

    backups = make_directory()
    run(s1, "settings", "backups", backups)
    backup = wait_until(list_backups, "the leader takes a backup after the rotation")[0]
    for server in (s1, s2, s3):
        server.kill()
    rebuilt = Machine(0, "s1")
    rebuilt.init("-restore", backup, input=new_key)
    assert run(rebuilt, "kv", "get", "color") == "blue\n", "the new recovery key rebuilds the cluster"


@pytest.mark.full(reason="it starts the executable ten times")
def test_repair_finishes_a_replacement_that_stopped_after_the_write_of_the_leader():
    def read_token():
        return re.search(r'agent = "(.*)"', open(f"{client.config_dir}/praetor-secrets.hcl").read())[1]

    def is_valid(secret):
        return server.get("/v1/acl/token/self", headers={"X-Consul-Token": secret}).status == 200

    def repair(*flags):
        token = run(server, "machine", "invite", "-config-dir", server.config_dir)
        return client.set_up("join", "-repair", *flags, "-", input=token)

    server = Machine(0, "s1")
    client = join(1, "c1", server.init()[1])
    old, node_id = read_token(), open(f"{client.data_dir}/node-id").read()
    obstacle = f"{client.config_dir}/praetor-secrets.hcl.tmp"
    os.mkdir(obstacle)

    assert repair("-new-token").returncode == 1, "the command cannot write the secrets"
    assert read_token() == old and not is_valid(old), "the leader has revoked the node's token"
    os.rmdir(obstacle)
    got = repair()

    assert got.returncode == 0, f"an ordinary repair works: {got.err}"
    assert is_valid(read_token()), "the node has the new token"
    assert open(f"{client.data_dir}/node-id").read() == node_id, "the node keeps its ID"
    assert "do not recognize" not in client.run_cli("status").out, "the running agent uses the new token"


@pytest.mark.full(reason="it starts the executable six times")
def test_replacement_ends_tokens_that_override_the_secrets_file():
    def read_token(name):
        return re.search(name + r' = "(.*)"', open(f"{server.config_dir}/praetor-secrets.hcl").read())[1]

    def works(secret):
        return server.get("/v1/agent/self", headers={"X-Consul-Token": secret}).status == 200

    def replace():
        return server.set_up("join", "-repair", "-new-token", "-", input=invitation)

    persisted, configured = str(uuid.uuid4()), str(uuid.uuid4())
    server = Machine(0, "s1")
    server.init()
    server.configure({"acl": {"tokens": {"agent_recovery": configured}}}, name="zz-recovery")
    for kind, secret in (("agent_recovery", persisted), ("agent", read_token("agent"))):
        server.request("PUT", f"/v1/agent/token/{kind}", {"Token": secret}, server.management_headers)
    assert works(persisted), "the persisted recovery token works"
    invitation = run(server, "machine", "invite", "-config-dir", server.config_dir)

    got = replace()
    assert got.returncode == 1 and "Remove acl.tokens.agent_recovery" in got.err, f"the override is reported: {got.err}"
    server.configure({}, name="zz-recovery")
    got = replace()

    assert got.returncode == 0, f"the replacement needs no restart: {got.err}"
    assert not works(persisted) and not works(configured), "the old recovery tokens fail"
    assert works(read_token("agent_recovery")), "the new recovery token works"
    assert "do not recognize" not in server.run_cli("status").out, "the running agent uses the new agent token"


@pytest.mark.full(reason="it starts the executable five times")
def test_replacement_does_not_install_the_secret_of_a_rejected_attempt():
    server = Machine(0, "s1")
    server.init()
    invitation = run(server, "machine", "invite", "-config-dir", server.config_dir)
    unknown = re.sub(r"[0-9a-f]{8}-[0-9a-f-]{27}", str(uuid.uuid4()), invitation)
    assert server.set_up("join", "-repair", "-new-token", "-", input=unknown).returncode == 1, "the leader rejects it"
    copied = open(f"{server.config_dir}/tls/pending-tokens").read().split()[0]

    got = server.set_up("join", "-repair", "-new-token", "-", input=invitation)

    assert got.returncode == 0 and "has a new agent token" in got.out, f"the replacement works: {got.err}"
    assert server.get("/v1/acl/token/self", headers={"X-Consul-Token": copied}).status == 403, "the copied secret fails"


@pytest.mark.full(reason="it starts the executable twelve times")
def test_rotation_can_be_abandoned_until_a_server_uses_the_new_ca():
    def step(name, file):
        return server.run_cli("machine", "ca", name, "-config-dir", server.config_dir, f"{directory}/{file}")

    server = Machine(0, "s1", SETTINGS)
    server.init()
    before, directory = read_files(server), make_directory()
    shutil.copy(f"{server.config_dir}/tls/servers-ca.pem", f"{directory}/old.pem")
    run(server, "machine", "ca", "new", "-config-dir", server.config_dir, directory)
    assert step("trust", "ca.pem").returncode == 0, "the server trusts both CAs"
    old, new = re.findall(r"(?s)-----BEGIN.*?END CERTIFICATE-----\n", open(f"{directory}/ca.pem").read())
    with open(f"{directory}/earlier.pem", "w") as file:
        file.write(new + old)
    assert "earlier rotation" in step("finish", "earlier.pem").err, "a file that ends with the old CA abandons nothing"

    assert "Restart the agent" in step("finish", "old.pem").err, "the server must close the new CA's connections"
    server.stop()
    server.start()

    assert step("finish", "old.pem").returncode == 0, "the rotation is abandoned"
    assert read_files(server) == before, "the server has its old files"
    assert step("trust", "ca.pem").returncode == 0, "the rotation can begin again"
    assert "Restart the agent" in step("use", "ca-key.pem").err, "the server has the new key"
    assert "cannot be abandoned" in step("finish", "old.pem").err, "the error says that there is no way back"
