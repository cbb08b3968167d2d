"""https://github.com/hashicorp/consul/issues/9647 (open) , https://github.com/hashicorp/consul/issues/15010 (open)
Clients killed in the middle of a blocking query left their descriptors and goroutines until the wait ended (up to ten minutes), and kept
counting against http_max_conns_per_client, so that the next client got 429. Expected: all free within seconds, a new client is served.
"""

from field import *
import socket
import struct

a = Agent(config={"limits": {"http_max_conns_per_client": 120}})
index = a.get("/v1/catalog/nodes").index
count = lambda: len(os.listdir(f"/proc/{a.process.pid}/fd"))
before = count()
for how in ("reset", "closed"):
    sockets = []
    for i in range(100):
        s = socket.create_connection((a.host, 8500))
        s.sendall("GET /v1/kv/nokey?index=1000000&wait=10m HTTP/1.1\r\nHost: x\r\n\r\n".encode())
        sockets.append(s)
    until(lambda: count() > before + 95)
    during = count()
    for s in sockets:
        if how == "reset":
            s.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        s.close()
    check(during > before + 90, f"100 clients wait ({during} descriptors, {before} before)")
    check(until(lambda: count() < before + 10), f"{how}: their descriptors are freed", count())
    codes = [a.get("/v1/status/leader").status for _ in range(30)]
    check(codes == [200] * 30, f"{how}: the next client is served", codes)
done()
