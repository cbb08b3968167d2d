"""`watch -stream` prints the change stream, and a template has the same output with the stream as with blocking queries."""

import atexit

from field import *

agent, directory = Agent(), temp()
PAIR = "{{ .Path }} {{ .Key }}={{ .Value }} {{ .Flags }} {{ .ModifyIndex }};"
QUERIES = ('tree "app"', 'ls "/app/"', 'safeTree "app/@dc1"', 'safeLs "app"')
write(f"{directory}/in", "\n".join("{{ range " + it + " }}" + PAIR + "{{ end }}" for it in QUERIES))


def start(name, *arguments):
    log = open(f"{directory}/{name}.log", "w")
    environment = {**os.environ, "CONSUL_HTTP_ADDR": f"{agent.host}:8500"}
    atexit.register(subprocess.Popen([BINARY, *arguments], stdout=log, stderr=log, env=environment, cwd=directory).kill)


def read(name):
    return open(f"{directory}/{name}").read() if os.path.exists(f"{directory}/{name}") else ""


def compare(step):
    agent.put("/v1/kv/app/step", step)
    is_same = until(lambda: read("streamed").count(step) == len(QUERIES) and read("streamed") == read("blocking"))
    check(is_same, f"the outputs are the same after {step}", (read("streamed"), read("blocking")))


start("streamed", "template", "-template", "in:streamed", "-log-level", "debug")
start("blocking", "template", "-template", "in:blocking", "-max-stale", "0s")
start("watch", "watch", "-stream", "-type", "keyprefix", "-prefix", "app/")
check(until(lambda: '"Event":"synced"' in read("watch.log")), "watch prints the state", read("watch.log"))
compare("the start")
snapshot = agent.get("/v1/snapshot").body
for key in ("app/z", "app/dir/", "app/dir/a?flags=7", "app/%C3%A9", "apple"):
    agent.put(f"/v1/kv/{key}", "<value>")
compare("writes")
agent.request("DELETE", "/v1/kv/app/dir?recurse")
compare("a deletion")
check(until(lambda: '"DeletedKeys":["app/dir/","app/dir/a"]' in read("watch.log")), "watch prints the deletion")
agent.put("/v1/snapshot", snapshot)
compare("a restore")
check("uses blocking queries" not in read("streamed.log"), "the template has kept its streams", read("streamed.log"))

for key in ("app/%FE", "app/%FF"):
    agent.put(f"/v1/kv/{key}", key)
compare("two keys that are the same in JSON")
check(until(lambda: "a key is not valid UTF-8" in read("streamed.log")), "the template has left its streams")

agent.stop()
agent.start()
agent.put("/v1/kv/app/restarted", "yes")
check(until(lambda: "app/restarted" in read("watch.log")), "watch resumes after a restart", read("watch.log"))
done()
