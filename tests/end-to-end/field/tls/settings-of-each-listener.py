"""Each TLS key has its effect on its own listener, in each of the places where it can be written (tests/support/surface/core.tsv)."""

from field import *
import select
import socket
import ssl

HTTPS, RPC = 8501, 8300
folder, authorities = temp(), temp()
for command in (["ca", "create"], ["cert", "create", "-server"]):
    subprocess.run([BINARY, "tls", *command], cwd=folder, check=True, capture_output=True)
shutil.copy(folder + "/consul-agent-ca.pem", authorities)
files = {
    "ca_path": authorities,
    "cert_file": folder + "/dc1-server-consul-0.pem",
    "key_file": folder + "/dc1-server-consul-0-key.pem",
}


def connect(port, version=ssl.TLSVersion.TLSv1_2, shows=True):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(folder + "/consul-agent-ca.pem")
    context.maximum_version = version
    context.set_ciphers("ECDHE")
    if shows:
        context.load_cert_chain(files["cert_file"], files["key_file"])
    plain = socket.create_connection((address(1) if port == HTTPS else address(), port), WAIT_MAX)
    if port == RPC:
        plain.sendall(b"\x03")
    return context.wrap_socket(plain, server_hostname="localhost")


def suite(port, **how):
    """The cipher suite of a connection on which a request is answered; None if it is refused."""
    ping = b"\x00\x82\xadServiceMethod\xabStatus.Ping\xa3Seq\x01\x80"
    try:
        with connect(port, **how) as secure:
            secure.sendall(ping if port == RPC else b"GET /v1/status/leader HTTP/1.1\r\nHost: x\r\n\r\n")
            return secure.cipher()[0] if secure.recv(1) else None
    except (ssl.SSLError, ConnectionError):
        return None


def start(config):
    for agent in AGENTS:
        agent.stop(signal.SIGKILL)
    Agent(
        config={
            "ports": {"https": HTTPS},
            "addresses": {"https": address(1)},
            "limits": {"https_handshake_timeout": "1h", "rpc_handshake_timeout": "1h"},
            **config,
        }
    )


# The prefix of the keys, the configuration with some keys there, and the ports to which they apply.
places = [
    ("", lambda keys: {**files, **keys}, {HTTPS, RPC}),
    ("tls.defaults.", lambda keys: {"tls": {"defaults": {**files, **keys}}}, {HTTPS, RPC}),
    ("tls.https.", lambda keys: {"tls": {"https": {**files, **keys}, "internal_rpc": files}}, {HTTPS}),
    ("tls.internal_rpc.", lambda keys: {"tls": {"https": files, "internal_rpc": {**files, **keys}}}, {RPC}),
]
where = lambda holds: {port for port in (HTTPS, RPC) if holds(port)}
for prefix, config, ports in places:
    start(config({"tls_cipher_suites": "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA", "verify_incoming": True}))
    check(
        where(lambda port: suite(port) == "ECDHE-ECDSA-AES128-SHA") == ports,
        prefix + "tls_cipher_suites",
        (suite(HTTPS), suite(RPC)),
    )
    check(where(lambda port: not suite(port, shows=False)) == ports, prefix + "verify_incoming")
    start(config({"ca_path": "", "ca_file": folder + "/consul-agent-ca.pem", "verify_incoming": True}))
    check(where(lambda port: suite(port) and not suite(port, shows=False)) == ports, prefix + "ca_file")
    start(config({"tls_min_version": "TLSv1_3"}))
    check(
        where(lambda port: not suite(port) and suite(port, version=ssl.TLSVersion.TLSv1_3)) == ports,
        prefix + "tls_min_version",
    )
for key, port in (("verify_incoming_rpc", RPC), ("verify_incoming_https", HTTPS)):
    start({**files, key: True})
    check(where(lambda port: suite(port) and not suite(port, shows=False)) == {port}, key)

# The default timeout is 5 s; a slow machine can only hide that it applies.
check(
    not select.select([socket.create_connection((address(1), HTTPS))], [], [], 7)[0],
    "limits.https_handshake_timeout keeps a silent connection open",
)
done()
