"""Services on Tomcat and grpcio behind two sidecars. `eng/setup.sh proxy-partners` installs both."""

import os

import pytest

from harness.files import REPOSITORY
from traffic.wire import GRPC, encode_message

pytestmark = pytest.mark.full(reason="CI does not install Tomcat and grpcio")

APPLICATIONS = os.path.join(REPOSITORY, "tests/end-to-end/traffic/applications")
PORT = 7001
# The heap limit of a container with 128 MiB.
SMALL_HEAP = ["env", f"DOTNET_GCHeapHardLimit={96 << 20:x}"]


def start_sidecars(mesh, protocol, launcher=()):
    """Returns the services api and web. The application of api must listen on PORT."""
    agent = mesh.start_agent()
    agent.write_config("proxy-defaults", "global", Config={"protocol": protocol, "local_request_timeout_ms": 0})
    agent.write_config("service-resolver", "api", RequestTimeout="1h")
    api = agent.add_service("api", proxy={"LocalServicePort": PORT}, start=False)
    web = agent.add_service("web", ["api"], start=False)
    api.start(launcher=launcher)
    web.start(launcher=launcher)
    return api, web


def start_grpcio(mesh, launcher=()):
    """Returns the application's process, the services api and web, and web's upstream."""
    process = mesh.start_process("grpcio", ["/usr/bin/python3", f"{APPLICATIONS}/grpcio_service.py", str(PORT)])
    api, web = start_sidecars(mesh, "grpc", launcher)
    port = web.get_upstream("api")
    mesh.wait_for_value(lambda: port.call("/shop/Length").body, encode_message(b"6"), "grpcio responds")
    return process, api, web, port


class EchoStream:
    """A stream of its own client, which shares the connection between the sidecars with all other clients."""

    def __init__(self, port):
        self.client = port.connect_http2()
        self.reply = self.client.start("/shop/Echo", GRPC, "POST", end=False)
        self.assert_echoes()

    def assert_echoes(self):
        expected = self.reply.body + encode_message(b"ping")
        self.client.send(self.reply.stream, encode_message(b"ping"))
        self.client.finish(self.reply, enough=lambda: self.reply.body == expected)
        assert self.reply.body == expected, f"the open stream continues: {self.reply}"


def test_tomcat_keeps_the_connection_through_small_and_concurrent_uploads(mesh):
    jars = ":".join(f"/usr/share/java/tomcat10-{it}.jar" for it in ("embed-core", "annotations-api"))
    source = f"{APPLICATIONS}/TomcatService.java"
    mesh.start_process("tomcat", ["java", "-XX:TieredStopAtLevel=1", "-cp", jars, source, str(PORT), os.getcwd()])
    api, web = start_sidecars(mesh, "http2")
    port = web.get_upstream("api")
    mesh.wait_for_outcome(port, "tomcat", seconds=90)

    assert [port.get_http2("/", method="POST", body=b"{}").body for _ in range(50)] == [b"2"] * 50
    assert [port.get("/", method="POST", body=b"{}").body for _ in range(50)] == [b"2"] * 50
    client = port.connect_http2()
    for _ in range(25):
        replies = [client.start("/", method="POST", body=bytes(300_000)) for _ in range(4)]
        assert [client.finish(it).body for it in replies] == [b"300000"] * 4
    assert "GOAWAY" not in api.process.read_log()


def test_grpcio_receives_repeated_metadata_as_separate_values(mesh):
    _, _, _, port = start_grpcio(mesh)
    other = EchoStream(port)

    def list_values(key, *values):
        headers = GRPC + [(key, it) for it in values]
        return port.get_http2("/shop/Values", headers, "POST", encode_message(key.encode())).body

    assert list_values("trace-bin", "b25l", "dHdv") == encode_message(b"[b'one', b'two']")
    assert list_values("role", "reader", "writer") == encode_message(b"['reader', 'writer']")
    other.assert_echoes()


def test_grpcio_stream_ends_with_unavailable_when_the_service_dies(mesh):
    process, _, _, port = start_grpcio(mesh)
    stream = EchoStream(port)

    mesh.kill(process)

    assert stream.client.finish(stream.reply).grpc == "14"


def test_grpcio_stream_survives_unread_exports_in_small_sidecars(mesh):
    _, api, web, port = start_grpcio(mesh, SMALL_HEAP)
    quiet = EchoStream(port)
    slow = port.connect_http2()

    for _ in range(400):
        slow.start("/shop/Export", GRPC, "POST", encode_message(b""))

    mesh.wait_until(lambda: "reset a stream" in api.process.read_log(), "the service's sidecar resets streams")
    mesh.wait_for_value(lambda: port.call("/shop/Length").grpc, "0", "a new call passes")
    quiet.assert_echoes()
    assert "closed a connection" not in api.process.read_log() + web.process.read_log()


def test_grpcio_uploads_do_not_exhaust_small_sidecars(mesh):
    _, api, web, port = start_grpcio(mesh, SMALL_HEAP)
    quiet = EchoStream(port)
    client = port.connect_http2()

    statuses = []
    for _ in range(5):
        replies = [client.start("/shop/Length", GRPC, "POST", encode_message(bytes(200_000))) for _ in range(200)]
        statuses += [client.finish(it).grpc for it in replies]

    quiet.assert_echoes()
    assert statuses.count("0") > len(statuses) / 2, "most calls pass"
    logs = api.process.read_log() + web.process.read_log()
    assert "closed a connection" not in logs
    assert "this is a bug" not in logs
