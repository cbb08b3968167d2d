"""With -client 0.0.0.0, containers ask a second address of the host (docker0, or 169.254.1.1 on a dummy interface). Expected, as with Consul 1.7.3: the
answer over UDP comes from the address that was asked, since resolvers drop any other; also where it had to wait for a recursor. Consul gives no answer at
the link-local IPv6 address.
"""

import socket

from cluster import *

own_network()
for added in "169.254.1.1/32", "fd00::53/128 nodad", "fe80::53/64 nodad":
    ip(f"address add {added} dev lo")
recursor = socket.socket(type=socket.SOCK_DGRAM)
recursor.bind((address(9), 53))
recursor.settimeout(WAIT_MAX)
a = Agent("-bind", address(), "-client", "0.0.0.0", "-recursor", address(9), bind=False)


def source_of_answer(own, asked, recursed=False):
    family, _, _, _, target = socket.getaddrinfo(asked, 8600)[0]
    name = b"\x07example\x03org" if recursed else b"\x06consul\x07service\x06consul"
    with socket.socket(family, socket.SOCK_DGRAM) as client:
        client.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
        client.settimeout(WAIT_MAX)
        client.bind((own, 0))
        client.sendto(b"\x12\x34\x01\x00\x00\x01\0\0\0\0\0\0" + name + b"\0\0\x01\0\x01", target)
        if recursed:
            question, agent = recursor.recvfrom(999)
            recursor.sendto(question[:2] + b"\x81\x80" + question[4:], agent)
        return client.recvfrom(999)[1][0]


for own, asked in (
    ("127.0.0.1", address(5)),
    ("127.0.0.1", "169.254.1.1"),
    ("::1", "fd00::53"),
    ("fd00::53", "fe80::53%lo"),
):
    for recursed in False, True:
        source = source_of_answer(own, asked, recursed)
        check(
            source == asked.split("%")[0],
            f"a question to {asked}{' for a recursor' * recursed} is answered from there",
            source,
        )
check(
    source_of_answer("127.0.0.1", "127.255.255.255") == "127.0.0.1",
    "a broadcast is answered from an address that can be a source",
)
done()
