#!/usr/bin/env python3
"""Shows where a connection arrives.

who.py serve NAME PORT...             returns NAME:PORT on each port, by TCP and UDP, over IPv4 and IPv6
who.py tcp|udp ADDRESS PORT [USER]    prints the response that a user gets
"""

import os
import select
import socket
import sys

KINDS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}
if sys.argv[1] != "serve":
    os.setuid(int(sys.argv[4]) if len(sys.argv) > 4 else 0)
    client = socket.socket(socket.AF_INET6 if ":" in sys.argv[2] else socket.AF_INET, KINDS[sys.argv[1]])
    client.settimeout(10)
    client.connect((sys.argv[2], int(sys.argv[3])))
    if sys.argv[1] == "udp":
        client.send(b"?")
    print(client.recv(99).decode())
    sys.exit()

sockets = []
for port in map(int, sys.argv[3:]):
    sockets += [
        socket.socket(socket.AF_INET6, KINDS["udp"]),
        socket.create_server(("", port), family=socket.AF_INET6, dualstack_ipv6=True),
    ]
    sockets[-2].bind(("", port))
while True:
    for ready in select.select(sockets, [], [])[0]:
        response = f"{sys.argv[2]}:{ready.getsockname()[1]}".encode()
        if ready.type == KINDS["udp"]:
            ready.sendto(response, ready.recvfrom(99)[1])
        else:
            with ready.accept()[0] as connection:
                connection.sendall(response)
