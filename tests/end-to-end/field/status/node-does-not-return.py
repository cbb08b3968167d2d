"""A node with one of two instances stops. No check fails, and the service is not lost.
Expected: `status` has a note until the node returns or an operator dismisses the note."""

# full: a client agent leaves twice
from verdicts import *

server = single_server()
worker = Machine(1, "c1", OWN)
worker.set_up("join", server.for_clients)
worker.start()
for agent in (worker, server):
    agent.manage("PUT", "/v1/agent/service/register", {"Name": "api", "Port": 80})
note = r"NOTE +The node c1 left at 20.*instances of api\n.*praetor status -dismiss c1"

worker.stop()
reports(server, 2, note, "the node is named with its services")
worker.start()
clears(server, "node-left", "the note disappears when the node returns")

check(until(lambda: len(server.manage("GET", "/v1/catalog/service/api")) == 2), "the instance is back")
worker.stop()
reports(server, 2, note, "the node is named again")
check((got := server.cli("status", "-dismiss", "c1")).returncode == 0, "the note can be dismissed", got.err)
clears(server, "node-left", "the note disappears after the dismissal")
done()
