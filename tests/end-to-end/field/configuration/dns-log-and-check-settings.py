"""Keys of DNS, logs, checks and configuration entries have their effect in a running agent (tests/support/surface/core.tsv)."""

from field import *
import socket
import threading

asked = set()


def recursor():
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind((address(1), 0))

    def answer():
        while True:
            question, sender = server.recvfrom(4096)
            asked.add(server)
            server.sendto(question[:2] + b"\x81\x83" + question[4:], sender)

    threading.Thread(target=answer, daemon=True).start()
    return "%s:%d" % server.getsockname()


logs, pages = temp(), temp()
write(pages + "/index.html", "my page")
defaults = lambda name: {"kind": "service-defaults", "name": name, "protocol": "http"}
config = {
    "recursors": [recursor(), recursor()],
    "dns_config": {"recursor_strategy": "random", "recursor_timeout": "1m"},
    "addresses": {"dns": f"{address()} {address(2)}"},
    "log_file": logs + "/",
    "log_rotate_duration": "1s",
    "enable_syslog": True,
    "ui_dir": pages,
    "discard_check_output": True,
    "check": {"name": "beat", "ttl": "1h"},
    "config_entries": {"bootstrap": [defaults("web")]},
}
a = Agent(config=config)
check(
    until(lambda: status(a.dig("example.org")) == "NXDOMAIN" and len(asked) == 2, pause=0),
    "dns_config.recursor_strategy begins with either recursor",
)
check(socket.socket().connect_ex((address(2), 8600)) == 0, "addresses.dns is listened on")
check(a.get("/ui/").text == "my page", "ui_dir is served", a.get("/ui/"))
check(until(lambda: a.put("/v1/agent/reload") and len(os.listdir(logs)) > 1), "log_rotate_duration begins another file")
check(
    os.path.exists("/dev/log") or until(lambda: "syslog" in a.output().lower()),
    "enable_syslog reports a machine without a daemon",
)

a.put("/v1/agent/check/pass/beat?note=words")
beat = lambda: next(
    ((c["Status"], c["Output"]) for c in a.get("/v1/health/node/n0").json if c["CheckID"] == "beat"), None
)
check(until(lambda: beat() == ("passing", "")), "discard_check_output keeps the output from the catalog", beat())

check(until(lambda: a.get("/v1/config/service-defaults/web").status == 200), "config_entries.bootstrap is written")
a.configure({**config, "config_entries": {"bootstrap": [defaults("db")]}})
a.put("/v1/agent/reload")
check(until(lambda: a.get("/v1/config/service-defaults/db").status == 200), "and again after a reload")

a.put(
    "/v1/agent/service/register",
    {"Kind": "connect-proxy", "Name": "proxy", "Port": 1, "Proxy": {"DestinationServiceName": "web"}},
)
protocol = lambda name: a.get("/v1/agent/service/" + name).json["Proxy"].get("Config", {}).get("protocol")
check(until(lambda: protocol("proxy") == "http"), "a proxy gets the defaults of its service")
a.stop()
a.configure({"enable_central_service_config": False})
a.start()
a.put(
    "/v1/agent/service/register",
    {"Kind": "connect-proxy", "Name": "plain", "Port": 2, "Proxy": {"DestinationServiceName": "web"}},
)
check(protocol("plain") is None, "but not without enable_central_service_config")
done()
