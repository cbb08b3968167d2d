#!/usr/bin/env python3
"""Measures a peering between two servers with logs on disk: the first import, a change of health, and whether an idle peering writes.

    bench/peering.py --binary PATH [--services 1000] [--instances 20] [--changes 200] [--idle 35]

The import is timed from the write of `exported-services` until the importer has every instance. A change of health is timed from before its
write until a blocking query at the importer responds. It fails above 10 s or 200 ms, or if an idle server has written
to its log.
"""

import argparse
import concurrent.futures
import json
import os
import statistics
import sys
import time

from run import Agent, call, free_port, until

NODES = 1000
# The most operations of a transaction.
BATCH = 128


def ask(server, method, path, body=None):
    status, text = call(server.port, method, path, body and json.dumps(body), timeout=120)
    if status != 200:
        sys.exit("%s %s: %d %s" % (method, path, status, text[:300]))
    return json.loads(text or "null")


def cluster(binary, datacenter):
    # Coordinates are the one thing that an idle server writes.
    server = Agent(binary, datacenter=datacenter, connect={"enabled": True}, disable_coordinates=True)
    config = json.load(open(server.dir + "/agent.json"))
    config["ports"]["grpc_tls"] = free_port()
    json.dump(config, open(server.dir + "/agent.json", "w"))
    return server.start()


def build_check(service, instance, args, status):
    name = "s%04d-%d" % (service, instance)
    return {
        "Node": "n%d" % ((service * args.instances + instance) % NODES),
        "CheckID": name,
        "Name": "http",
        "ServiceID": name,
        "Status": status,
    }


def fill(server, args):
    operations = [
        {"Node": {"Verb": "set", "Node": {"Node": "n%d" % n, "Address": "10.0.%d.%d" % divmod(n, 250)}}}
        for n in range(NODES)
    ]
    for service in range(args.services):
        for instance in range(args.instances):
            check = build_check(service, instance, args, "passing")
            record = {
                "ID": check["ServiceID"],
                "Service": "s%04d" % service,
                "Port": 8080,
                "Tags": ["v1"],
                "Meta": {"version": "1.0"},
            }
            operations += [
                {"Service": {"Verb": "set", "Node": check["Node"], "Service": record}},
                {"Check": {"Verb": "set", "Check": check}},
            ]
    for at in range(0, len(operations), BATCH):
        ask(server, "PUT", "/v1/txn", operations[at : at + BATCH])


def first_import(exporter, importer, args):
    began = time.monotonic()
    ask(
        exporter,
        "PUT",
        "/v1/config",
        {"Kind": "exported-services", "Name": "default", "Services": [{"Name": "*", "Consumers": [{"Peer": "b"}]}]},
    )
    # Services are sent in the order of their names. That none is missing is checked afterwards.
    last = "/v1/health/service/s%04d?peer=a" % (args.services - 1)
    until(
        "the last service is imported",
        lambda: len(ask(importer, "GET", last)) == args.instances or time.sleep(0.02),
        limit=300,
    )
    took = time.monotonic() - began
    checks = sum(
        len(ask(importer, "GET", "/v1/health/service/s%04d?peer=a&passing" % service))
        for service in range(args.services)
    )
    if checks != args.services * args.instances:
        sys.exit("the importer has %d instances" % checks)
    return took


def change(exporter, importer, args, number, pool):
    service, instance = number % args.services, number // args.services % args.instances
    check, path = build_check(service, instance, args, "critical"), "/v1/health/service/s%04d?peer=a" % service
    index = max(it["Checks"][0]["ModifyIndex"] for it in ask(importer, "GET", path))

    def seen():
        while True:
            instances = ask(importer, "GET", "%s&index=%d" % (path, index))
            if any(
                it["Service"]["ID"] == check["ServiceID"] and it["Checks"][0]["Status"] == "critical"
                for it in instances
            ):
                return time.monotonic()

    waiting = pool.submit(seen)
    time.sleep(0.02)
    began = time.monotonic()
    ask(exporter, "PUT", "/v1/txn", [{"Check": {"Verb": "set", "Check": check}}])
    return (waiting.result() - began) * 1000


def last_index(server):
    return int(ask(server, "GET", "/v1/agent/self")["Stats"]["raft"]["last_log_index"])


def main():
    args_of = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    args_of.add_argument("--binary", required=True)
    for name, default in ("services", 1000), ("instances", 20), ("changes", 200), ("idle", 35):
        args_of.add_argument("--" + name, type=int, default=default)
    args = args_of.parse_args()
    servers = exporter, importer = [cluster(os.path.realpath(args.binary), name) for name in ("dc1", "dc2")]
    try:
        for server in servers:
            server.ready()
        until(
            "the exporter creates a peering token",
            lambda: call(exporter.port, "POST", "/v1/peering/token", '{"PeerName": "b"}')[0] == 200,
        )
        token = ask(exporter, "POST", "/v1/peering/token", {"PeerName": "b"})["PeeringToken"]
        ask(importer, "POST", "/v1/peering/establish", {"PeerName": "a", "PeeringToken": token})
        until("the peering is active", lambda: ask(importer, "GET", "/v1/peering/a")["State"] == "ACTIVE")
        fill(exporter, args)
        took = first_import(exporter, importer, args)
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            changes = min(args.changes, args.services * args.instances)
            delays = sorted(change(exporter, importer, args, number, pool) for number in range(changes))
        before = [last_index(server) for server in servers]
        time.sleep(args.idle)
        written = sum(last_index(server) for server in servers) - sum(before)
        print(
            "%d services of %d instances were imported in %.2f s; the importer has %.0f MiB"
            % (args.services, args.instances, took, importer.read_memory_mib())
        )
        print(
            "%d changes of health were visible after %.1f ms in the median, and %.1f ms at most"
            % (changes, statistics.median(delays), delays[-1])
        )
        print("%d log entries in %d idle seconds" % (written, args.idle))
    finally:
        for server in servers:
            server.close()
    sys.exit(took > 10 or delays[-1] > 200 or written > 0)


if __name__ == "__main__":
    main()
