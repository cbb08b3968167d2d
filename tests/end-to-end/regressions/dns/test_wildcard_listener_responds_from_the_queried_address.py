"""With -client 0.0.0.0, containers ask a second address of the host (docker0, or 169.254.1.1 on a dummy interface).

Expected, as with Consul 1.7.3: the response over UDP comes from the address that was asked, since resolvers drop any
other; also where it had to wait for a recursor. Consul gives no response at the link-local IPv6 address.
"""

import socket

from harness.agents import Agent
from harness.hosts import get_address, run_ip
from harness.waiting import WAIT_SECONDS


def test_wildcard_listener_responds_from_the_queried_address():
    for added in "169.254.1.1/32", "fd00::53/128 nodad", "fe80::53/64 nodad":
        run_ip(f"address add {added} dev lo")
    recursor = socket.socket(type=socket.SOCK_DGRAM)
    recursor.bind((get_address(9), 53))
    recursor.settimeout(WAIT_SECONDS)
    Agent("-bind", get_address(), "-client", "0.0.0.0", "-recursor", get_address(9), bind=False)

    def find_response_source(own, asked, recursed=False):
        family, _, _, _, target = socket.getaddrinfo(asked, 8600)[0]
        name = b"\x07example\x03org" if recursed else b"\x06consul\x07service\x06consul"
        with socket.socket(family, socket.SOCK_DGRAM) as client:
            client.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            client.settimeout(WAIT_SECONDS)
            client.bind((own, 0))
            client.sendto(b"\x12\x34\x01\x00\x00\x01\0\0\0\0\0\0" + name + b"\0\0\x01\0\x01", target)
            if recursed:
                query, agent = recursor.recvfrom(999)
                recursor.sendto(query[:2] + b"\x81\x80" + query[4:], agent)
            return client.recvfrom(999)[1][0]

    for own, asked in (
        ("127.0.0.1", get_address(5)),
        ("127.0.0.1", "169.254.1.1"),
        ("::1", "fd00::53"),
        ("fd00::53", "fe80::53%lo"),
    ):
        for recursed in False, True:
            source = find_response_source(own, asked, recursed)
            assert source == asked.split("%")[0], (
                f"a query to {asked}{' for a recursor' * recursed} gets a response from there"
            )
    assert find_response_source("127.0.0.1", "127.255.255.255") == "127.0.0.1", (
        "a broadcast gets a response from an address that can be a source"
    )
