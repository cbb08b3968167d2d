"""What the cases about certificates share: a folder of certificates that openssl issues, and a TLS client."""

import socket
import ssl

from field import *

PKI = temp()
AUTHORITY = "basicConstraints=critical,CA:true\nsubjectKeyIdentifier=hash"
EC = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256")
HTTPS, RPC = 8501, 8300


def openssl(*arguments):
    return subprocess.run(["openssl", *arguments], cwd=PKI, check=True, capture_output=True, text=True).stdout


def issue(name, subject, extensions, issuer=None, serial="1", key=EC, days=300):
    """Writes NAME.pem and NAME.key, and returns the certificate. Without an issuer it signs itself."""
    openssl("req", *key, "-nodes", "-keyout", f"{name}.key", "-out", "csr", "-subj", f"/CN={subject}")
    signer = ("-CA", f"{issuer}.pem", "-CAkey", f"{issuer}.key") if issuer else ("-signkey", f"{name}.key")
    openssl(
        "x509",
        "-req",
        "-in",
        "csr",
        *signer,
        "-set_serial",
        serial,
        "-days",
        str(days),
        "-extfile",
        write(f"{PKI}/ext", extensions),
        "-out",
        f"{name}.pem",
    )
    return read(f"{name}.pem")


def read(file):
    return open(f"{PKI}/{file}").read()


def files(name, authority="root"):
    """The keys of an agent's configuration that name its files."""
    return {"ca_file": f"{PKI}/{authority}.pem", "cert_file": f"{PKI}/{name}.pem", "key_file": f"{PKI}/{name}.key"}


def served(agent, port, shows=None, version=ssl.TLSVersion.TLSv1_3):
    """The agent's certificate if it answers a request of a client that shows the named certificate, else None."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode, context.maximum_version = False, ssl.CERT_NONE, version
    if shows:
        context.load_cert_chain(f"{PKI}/{shows}.pem", f"{PKI}/{shows}.key")
    ping = b"\x00\x82\xadServiceMethod\xabStatus.Ping\xa3Seq\x01\x80"
    with socket.create_connection((agent.host, port), WAIT_MAX) as plain:
        if port == RPC:
            plain.sendall(b"\x03")
        try:
            with context.wrap_socket(plain) as secure:
                secure.sendall(ping if port == RPC else b"GET /v1/status/leader HTTP/1.1\r\nHost: x\r\n\r\n")
                return ssl.DER_cert_to_PEM_cert(secure.getpeercert(True)) if secure.recv(1) else None
        except (ssl.SSLError, ConnectionError):
            return None
