"""Expected: a command uses all that its file and its flags say, or explains why it does not.

https://github.com/hashicorp/consul/issues/4981 (`kv import FILE` without the @)
https://github.com/hashicorp/consul/issues/6796 (`services register` drops a check without a name)
https://github.com/hashicorp/consul/issues/7748 (`services register` skips a file with another extension)
https://github.com/hashicorp/consul/issues/19572 (`services register` ignores -meta beside a file)
"""

from harness.files import write_file


def test_services_register_and_kv_commands(agent):
    web = {"service": {"name": "web", "check": {"ttl": "1h"}}}

    got = agent.run_cli("services", "register", write_file("web.service", web))
    assert "web.service" in got.err, f"#7748: the message names the skipped file: {got}"
    got = agent.run_cli("services", "register", "-meta=a=b", write_file("web.json", web))
    assert got.returncode == 1 and "-meta" in got.err, f"#19572: the flag is rejected: {got}"
    assert agent.run_cli("services", "register", "web.json").returncode == 0
    assert "service:web" in agent.get("/v1/agent/checks").json, "#6796: the check is registered"

    unquoted = write_file("db.hcl", 'service { name = "db" meta { version = 1.10 } }')
    got = agent.run_cli("services", "register", "web.json", unquoted)
    assert got.returncode == 1 and "db.hcl" in got.err, f"the error names the file of the rejected service: {got}"

    got = agent.run_cli("kv", "import", write_file("kv.json", [{"key": "a", "value": "MQ=="}]))
    assert got.returncode == 1 and "@kv.json" in got.err, f"#4981: the error shows how to name a file: {got}"

    for key in ("old/%E4", "old/%F6"):
        agent.put(f"/v1/kv/{key}", key).require_ok()
    got = agent.run_cli("kv", "export")
    assert (got.returncode, got.out) == (1, ""), f"two keys that are not UTF-8 never get one name: {got}"
    assert '"old/\ufffd"' in got.err, f"the error names the key: {got}"
