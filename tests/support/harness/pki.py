"""Certificates that openssl issues into the working directory, and a TLS client that presents them."""

import os
import socket
import ssl
import subprocess
from pathlib import Path

from harness.files import write_file
from harness.waiting import WAIT_SECONDS

CA_EXTENSIONS = "basicConstraints=critical,CA:true\nsubjectKeyIdentifier=hash"
EC_KEY = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256")
HTTPS_PORT, RPC_PORT = 8501, 8300


def run_openssl(*arguments):
    return subprocess.run(["openssl", *arguments], check=True, capture_output=True, text=True).stdout


def issue_certificate(name, subject, extensions, issuer=None, serial="1", key=EC_KEY, days=300):
    """Writes NAME.pem and NAME.key, and returns the certificate as PEM. Without an issuer's name, it is self-signed."""
    run_openssl("req", *key, "-nodes", "-keyout", f"{name}.key", "-out", "csr", "-subj", f"/CN={subject}")
    signer = ("-CA", f"{issuer}.pem", "-CAkey", f"{issuer}.key") if issuer else ("-signkey", f"{name}.key")
    content = ("-set_serial", serial, "-days", str(days), "-extfile", write_file("ext", extensions))
    run_openssl("x509", "-req", "-in", "csr", *signer, *content, "-out", f"{name}.pem")
    return Path(f"{name}.pem").read_text()


def build_tls_files(name, ca="root"):
    """Returns the config keys that make an agent use the named certificate and trust the named CA."""
    files = {"ca_file": f"{ca}.pem", "cert_file": f"{name}.pem", "key_file": f"{name}.key"}
    return {key: os.path.abspath(file) for key, file in files.items()}


def try_tls_request(agent, port, certificate=None, version=ssl.TLSVersion.TLSv1_3):
    """Sends a request with the named client certificate. Returns the agent's certificate, or None if it rejects the client."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.maximum_version = version
    if certificate:
        context.load_cert_chain(f"{certificate}.pem", f"{certificate}.key")
    ping = b"\x00\x82\xadServiceMethod\xabStatus.Ping\xa3Seq\x01\x80"
    with socket.create_connection((agent.address, port), WAIT_SECONDS) as plain:
        if port == RPC_PORT:
            plain.sendall(b"\x03")
        try:
            with context.wrap_socket(plain) as secure:
                secure.sendall(ping if port == RPC_PORT else b"GET /v1/status/leader HTTP/1.1\r\nHost: x\r\n\r\n")
                return ssl.DER_cert_to_PEM_cert(secure.getpeercert(True)) if secure.recv(1) else None
        except (ssl.SSLError, ConnectionError):
            return None
