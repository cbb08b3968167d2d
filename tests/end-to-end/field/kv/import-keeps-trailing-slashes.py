"""https://github.com/hashicorp/consul/issues/13562 (bug) , https://github.com/hashicorp/consul/issues/10906 (bug)
`kv export` followed by `kv import` turned the folder `foo/` into a key `foo`. Expected: what was exported is what is there afterwards: folders,
empty values, binary values, flags up to 2^64-1; also with -prefix.
"""

from field import *
import base64

a = Agent()
data = [
    {"key": "foo/", "flags": 0, "value": ""},
    {"key": "foo/bar", "flags": 18446744073709551615, "value": base64.b64encode(bytes(range(256))).decode()},
    {"key": "foo/empty", "flags": 42, "value": ""},
    {"key": "foo/text", "flags": 0, "value": base64.b64encode("a\nb\n€".encode()).decode()},
]
path = write(os.path.join(temp(), "kv.json"), data)
result = a.cli("kv", "import", "@" + path)
check(
    result.returncode == 0 and result.out.splitlines() == ["Imported: " + e["key"] for e in data],
    "import names the keys as they are",
    (result.out, result.err),
)
check(json.loads(a.cli("kv", "export").out) == data, "export gives back what was imported", a.cli("kv", "export").out)
a.cli("kv", "import", "-prefix", "copy/", "@" + path)
copied = json.loads(a.cli("kv", "export", "copy/").out)
check(copied == [{**e, "key": "copy/" + e["key"]} for e in data], "-prefix keeps folders too", copied)
utf16 = write(os.path.join(temp(), "bad.json"), json.dumps(data).encode("utf-16"))
check(a.cli("kv", "import", "@" + utf16).returncode == 1, "a file in UTF-16 is refused (issue 12171)")
done()
