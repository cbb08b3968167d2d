"""A worker as people write it with python-consul: one of its kind leads, and all follow a setting and each other."""

import sys
import threading

from consul.base import CB

import consul

port, name = int(sys.argv[1]), sys.argv[2]
check = f"service:{name}"


def report(*words):
    # One call, so that the threads do not write into each other's lines.
    sys.stdout.write(" ".join(words) + "\n")
    sys.stdout.flush()


def beat():
    client, pause = consul.Consul(port=port), threading.Event()
    while True:
        # ttl_pass of python-consul 0.7.1 sends GET, which Consul rejects since 1.0.
        client.http.put(CB.bool(), f"/v1/agent/check/pass/{check}")
        pause.wait(0.5)


def follow_setting():
    client, index = consul.Consul(port=port), None
    while True:
        index, entry = client.kv.get("workers/color", index=index, wait="30s")
        report("color", entry["Value"].decode() if entry else "none")


def follow_workers():
    client, index = consul.Consul(port=port), None
    while True:
        index, found = client.health.service("worker", index=index, wait="30s", passing=True)
        report("workers", *sorted(each["Service"]["ID"] for each in found))


def lead():
    client, index = consul.Consul(port=port), None
    session = client.session.create(name, checks=["serfHealth", check], lock_delay=0)
    while not client.kv.put("workers/leader", name, acquire=session):
        index, _ = client.kv.get("workers/leader", index=index, wait="30s")
    report("leads")


client = consul.Consul(port=port)
assert client.agent.service.register("worker", service_id=name, check=consul.Check.ttl("3s"))
assert client.http.put(CB.bool(), f"/v1/agent/check/pass/{check}")
for task in (beat, follow_setting, follow_workers, lead):
    threading.Thread(target=task).start()
