"""https://github.com/hashicorp/consul/issues/2584 , https://github.com/hashicorp/consul/pull/4204 , https://github.com/hashicorp/consul/issues/4187 ,
https://github.com/hashicorp/consul/issues/167 , https://github.com/hashicorp/consul/pull/12548
Operators replace certificates, authorities and TLS settings without a restart. Expected: both ports follow, and files that cannot be used change nothing.
"""

# full: it waits until the agent finds changed files.
from pki import *

SERVER = "subjectAltName=DNS:server.dc1.consul"
old, new = issue("old", "old", AUTHORITY), issue("new", "new", AUTHORITY)
for name, authority in ("first", "old"), ("second", "old"), ("third", "new"):
    issue(name, name, SERVER, authority)
live, trusted = temp(), temp()


def mount(name):
    """Replaces the files as Kubernetes does in a volume: one link changes, and the files' times do not."""
    folder = temp()
    for suffix in "pem", "key":
        os.utime(write(f"{folder}/tls.{suffix}", read(f"{name}.{suffix}")), (0, 0))
    os.symlink(folder, f"{live}/next")
    os.rename(f"{live}/next", f"{live}/data")


def reload(**keys):
    agent.configure({**base, **keys})
    return agent.put("/v1/agent/reload")


def both(**how):
    return {served(agent, port, **how) for port in (HTTPS, RPC)}


mount("first")
for suffix in "pem", "key":
    os.symlink(f"data/tls.{suffix}", f"{live}/tls.{suffix}")
write(f"{trusted}/old.pem", old)
base = {
    "ca_path": trusted,
    "cert_file": f"{live}/tls.pem",
    "key_file": f"{live}/tls.key",
    "ports": {"https": HTTPS},
    "auto_reload_config": True,
}
agent = Agent(config=base)
check(both() == {read("first.pem")}, "both ports show the first certificate")
mount("second")
check(until(lambda: both() == {read("second.pem")}), "12548: the agent finds files behind a changed link")
mount("first")
check(reload().status == 200 and both() == {read("first.pem")}, "2584: a reload takes the files at once")

write(f"{live}/tls.key", read("second.key"))
got = reload()
check(got.status == 500 and both() == {read("first.pem")}, "4204: a key of another certificate changes nothing", got)
os.remove(f"{live}/data/tls.key")
got = reload()
check(
    got.status == 500 and "tls.key" in got.text and both() == {read("first.pem")},
    "4204: nor does a missing key, which the error names",
    got,
)
mount("first")
reload(tls_min_version="tls13")
check(both(version=ssl.TLSVersion.TLSv1_2) == {None} and None not in both(), "4204: a reload raises the lowest version")

base["auto_reload_config"], base["verify_incoming"] = False, True
reload()
check(
    both() == both(shows="third") == {None} and None not in both(shows="second"),
    "4204: a reload turns verify_incoming on",
)
write(f"{trusted}/new.pem", new)
reload()
check(None not in both(shows="second") | both(shows="third"), "4187: both authorities in ca_path are trusted")
mount("third")
os.remove(f"{trusted}/old.pem")
reload()
check(
    both(shows="second") == {None} and both(shows="third") == {read("third.pem")},
    "4187: the authority that was removed is not",
)
reload(
    ca_path="", ca_file=write(f"{live}/bundle.pem", f"# the old one\n{old}\nsubject=new\n{new}".replace("\n", "\r\n"))
)
check(
    None not in both(shows="second") | both(shows="third"),
    "167: ca_file holds two authorities, with comments and Windows line ends",
)
done()
