"""`watch -stream` prints the change stream, and a template has the same output with the stream as with blocking
queries.
"""

import os

from harness.agents import Agent
from harness.files import get_binary, write_file
from harness.processes import Process
from harness.waiting import wait_until

PAIR = "{{ .Path }} {{ .Key }}={{ .Value }} {{ .Flags }} {{ .ModifyIndex }};"
QUERIES = ('tree "app"', 'ls "/app/"', 'safeTree "app/@dc1"', 'safeLs "app"')


def test_clients_follow_the_change_stream():
    agent, directory = Agent(), os.getcwd()
    write_file(f"{directory}/in", "\n".join("{{ range " + it + " }}" + PAIR + "{{ end }}" for it in QUERIES))

    def start(name, *arguments):
        env = {"CONSUL_HTTP_ADDR": f"{agent.address}:8500"}
        Process(name, [get_binary(), *arguments], env=env, log=f"{directory}/{name}.log").start()

    def read(name):
        return open(f"{directory}/{name}").read() if os.path.exists(f"{directory}/{name}") else ""

    def compare(step):
        agent.put("/v1/kv/app/step", step)
        wait_until(
            lambda: read("streamed").count(step) == len(QUERIES) and read("streamed") == read("blocking"),
            f"the outputs are the same after {step}",
            show=lambda: (read("streamed"), read("blocking")),
        )

    start("streamed", "template", "-template", "in:streamed", "-log-level", "debug")
    start("blocking", "template", "-template", "in:blocking", "-max-stale", "0s")
    start("watch", "watch", "-stream", "-type", "keyprefix", "-prefix", "app/")
    wait_until(
        lambda: '"Event":"synced"' in read("watch.log"), "watch prints the state", show=lambda: read("watch.log")
    )
    compare("the start")
    snapshot = agent.get("/v1/snapshot").body
    for key in ("app/z", "app/dir/", "app/dir/a?flags=7", "app/%C3%A9", "apple"):
        agent.put(f"/v1/kv/{key}", "<value>")
    compare("writes")
    agent.request("DELETE", "/v1/kv/app/dir?recurse")
    compare("a deletion")
    wait_until(lambda: '"DeletedKeys":["app/dir/","app/dir/a"]' in read("watch.log"), "watch prints the deletion")
    agent.put("/v1/snapshot", snapshot)
    compare("a restore")
    assert "uses blocking queries" not in read("streamed.log"), "the template has kept its streams"

    for key in ("app/%FE", "app/%FF"):
        agent.put(f"/v1/kv/{key}", key)
    compare("two keys that are the same in JSON")
    wait_until(lambda: "a key is not valid UTF-8" in read("streamed.log"), "the template has left its streams")

    agent.stop()
    agent.start()
    agent.put("/v1/kv/app/restarted", "yes")
    wait_until(
        lambda: "app/restarted" in read("watch.log"), "watch resumes after a restart", show=lambda: read("watch.log")
    )
