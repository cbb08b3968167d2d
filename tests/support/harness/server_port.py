"""A connection to a server's RPC port with a client certificate, to find out whether the server accepts it."""

import socket
import ssl

TLS, MULTIPLEXED = b"\x03", b"\x04"
YAMUX_PING = bytes([0, 2, 0, 1]) + bytes(8)


def connect(address, certificate_and_key):
    """Returns a multiplexed connection, or None if the server rejects the certificate in the given PEM file."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.load_cert_chain(certificate_and_key)
    plain = socket.create_connection((address, 8300), timeout=60)
    plain.sendall(TLS)
    try:
        connection = context.wrap_socket(plain)
        connection.sendall(MULTIPLEXED)
    except (ssl.SSLError, ConnectionError):
        return None
    return connection if responds(connection) else None


def responds(connection):
    """Whether the server still serves the connection. A timeout raises an exception, because it proves nothing."""
    try:
        connection.sendall(YAMUX_PING)
        return len(connection.recv(4096)) > 0
    except (ssl.SSLError, ConnectionError):
        return False
