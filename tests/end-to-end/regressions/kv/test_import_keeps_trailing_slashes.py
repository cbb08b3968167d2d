"""`kv export` followed by `kv import` turned the directory `foo/` into a key `foo`.

Expected: what was exported is what is there afterwards: directories, empty values, binary values, flags up to
2^64-1; also with -prefix.

https://github.com/hashicorp/consul/issues/13562 (bug)
https://github.com/hashicorp/consul/issues/10906 (bug)
"""

import base64
import json
import os

from harness.files import make_directory, write_file


def test_import_keeps_trailing_slashes(agent):
    data = [
        {"key": "foo/", "flags": 0, "value": ""},
        {"key": "foo/bar", "flags": 18446744073709551615, "value": base64.b64encode(bytes(range(256))).decode()},
        {"key": "foo/empty", "flags": 42, "value": ""},
        {"key": "foo/text", "flags": 0, "value": base64.b64encode("a\nb\n€".encode()).decode()},
    ]
    path = write_file(os.path.join(make_directory(), "kv.json"), data)
    result = agent.run_cli("kv", "import", "@" + path)
    assert result.returncode == 0 and result.out.splitlines() == ["Imported: " + e["key"] for e in data], (
        "import names the keys as they are"
    )
    assert json.loads(agent.run_cli("kv", "export").out) == data, "export gives back what was imported"
    agent.run_cli("kv", "import", "-prefix", "copy/", "@" + path)
    copied = json.loads(agent.run_cli("kv", "export", "copy/").out)
    assert copied == [{**e, "key": "copy/" + e["key"]} for e in data], "-prefix keeps directories too"
    utf16 = write_file(os.path.join(make_directory(), "utf16.json"), json.dumps(data).encode("utf-16"))
    agent.run_cli("kv", "import", "-prefix", "wide/", "@" + utf16)
    wide = json.loads(agent.run_cli("kv", "export", "wide/").out)
    assert wide == [{**e, "key": "wide/" + e["key"]} for e in data], "a file in UTF-16 works too (issue 12171)"
