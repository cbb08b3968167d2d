"""Programs that serve the same bytes as the agent, to compare with: nginx for HTTP and Knot for DNS, from Debian's packages, and etcd for watches."""

import os
import shutil
import socket
import subprocess
import tempfile
import time

# Nothing of a rival's is written anywhere but in its directory, and both respond from memory.
NGINX = """
worker_processes auto; pid {dir}/pid; error_log {dir}/error.log;
events {{ worker_connections 4096; }}
http {{
  access_log off; keepalive_requests 1000000000; open_file_cache max=10; default_type application/json;
  client_body_temp_path {dir}; proxy_temp_path {dir}; fastcgi_temp_path {dir}; uwsgi_temp_path {dir}; scgi_temp_path {dir};
  server {{ listen 127.0.0.1:{port} reuseport; root {dir}; location / {{ try_files /answer =404; }} }}
}}
"""

KNOT = """
server:
    rundir: "{dir}"
    listen: 127.0.0.1@{port}
database:
    storage: "{dir}"
zone:
  - domain: service.consul
    file: "{dir}/zone"
"""

ETCD = """
data-dir: {dir}/data
listen-client-urls: http://127.0.0.1:{port}
advertise-client-urls: http://127.0.0.1:{port}
listen-peer-urls: http://127.0.0.1:0
enable-grpc-gateway: true
"""


class Rival:
    config_flag = "-c"

    def __init__(self, program, config):
        self.dir, self.port, self.program, self.config = tempfile.mkdtemp(prefix="rival-"), free_port(), program, config
        self.proc = None

    @property
    def is_installed(self):
        return shutil.which(self.program, path=os.environ["PATH"] + ":/usr/sbin") is not None

    def start(self, arguments):
        os.chmod(self.dir, 0o755)  # nginx's workers run as another user.
        path = os.path.join(self.dir, "config")
        with open(path, "w") as f:
            f.write(self.config.format(dir=self.dir, port=self.port))
        program = shutil.which(self.program, path=os.environ["PATH"] + ":/usr/sbin")
        self.proc = subprocess.Popen(
            [program, self.config_flag, path, *arguments], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
        )
        time.sleep(1)
        return self

    def close(self):
        if self.proc:
            self.proc.terminate()
            self.proc.wait()
        shutil.rmtree(self.dir, ignore_errors=True)


class Nginx(Rival):
    """Responds to every path with the same bytes. It uses TLS 1.3 if it gets a file with a certificate and its key."""

    def __init__(self, response, certificate=None):
        tls = f"reuseport ssl; ssl_protocols TLSv1.3; ssl_certificate {certificate}; ssl_certificate_key {certificate};"
        super().__init__("nginx", NGINX.replace("reuseport;", tls) if certificate else NGINX)
        with open(os.path.join(self.dir, "answer"), "wb") as f:
            f.write(response)

    def start(self):
        return super().start(["-g", "daemon off;"])


class Knot(Rival):
    """Has a name with the given addresses in the zone service.consul."""

    def __init__(self, name, addresses):
        super().__init__("knotd", KNOT)
        with open(os.path.join(self.dir, "zone"), "w") as f:
            f.write("@ 0 SOA ns hostmaster 1 1 1 1 0\n@ 0 NS ns\nns 0 A 127.0.0.1\n")
            f.writelines("%s 0 A %s\n" % (name, address) for address in addresses)

    def start(self):
        return super().start([])


class Etcd(Rival):
    """One member with default settings, which syncs each write as a Praetor server does."""

    config_flag = "--config-file"

    def __init__(self, program):
        super().__init__(program, ETCD)

    def start(self):
        return super().start([])


def free_port():
    with socket.socket() as s:
        s.bind(("127.0.0.1", 0))
        return s.getsockname()[1]
