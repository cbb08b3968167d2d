"""Files from Windows were misread by the agent and by `template`. UserFileTests covers the other commands."""

import base64
import json
from pathlib import Path

import pytest

from harness.agents import Agent
from harness.files import make_directory

NODE_ID = "0b4e7a0e-5fe8-4ad3-9f3c-0a2f0f1b2c3d"
GOSSIP_KEY = base64.b64encode(bytes(range(32))).decode()
FORMS = {
    "bom": lambda text: text.encode("utf-8-sig"),
    "utf-16": lambda text: text.encode("utf-16"),
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
}


@pytest.mark.parametrize("form", FORMS)
def test_agent_and_template_read_every_form(form):
    def save(path, text):
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_bytes(FORMS[form](text))
        return str(Path(path).absolute())

    data = make_directory()
    save(f"{data}/node-id", NODE_ID + "\n")
    for pool in ("local", "remote"):
        save(f"{data}/serf/{pool}.keyring", json.dumps([GOSSIP_KEY], indent=1))
    meta = save("meta.json", '{"node_meta":\n{"team": "gehälter"}}\n')
    agent = Agent("-config-file", meta, "-data-dir", data)

    own = agent.get("/v1/agent/self").json
    assert (own["Config"]["NodeID"], own["Meta"]["team"]) == (NODE_ID, "gehälter")
    assert GOSSIP_KEY in agent.get("/v1/operator/keyring").json[0]["Keys"]

    save("a.tpl", "ä={{ add 1 2 }}\n")
    save("conf/a.hcl", '# current\ntemplate {\nsource = "a.tpl"\ndestination = "ä.out"\n}\n')
    save("conf/a.hcl~", 'template { contents = "old" destination = "old.out" }\n')
    assert agent.run_cli("template", "-once", "-config", "conf").returncode == 0
    assert Path("ä.out").read_bytes() == ("ä=3\r\n" if form == "crlf" else "ä=3\n").encode()
    assert not Path("old.out").exists(), "an editor's backup is not read"


def test_invalid_bytes_are_rejected_except_in_a_template(agent):
    Path("a.hcl").write_bytes('node_meta { team = "gehälter" }'.encode("cp1252"))
    for command in (["validate", "a.hcl"], ["template", "-once", "-config", "a.hcl"]):
        got = agent.run_cli(*command)
        assert got.returncode != 0, command
        assert "a.hcl: the text is not valid UTF-8. Save it as UTF-8" in got.err

    Path("a.tpl").write_bytes(b"\xe4={{ add 1 2 }}")
    assert agent.run_cli("template", "-once", "-template", "a.tpl:a.out").returncode == 0
    assert Path("a.out").read_bytes() == b"\xe4=3", "a template without a byte order mark is bytes"
