"""One HTTP/2 connection between two proxies carries the calls of many clients, which must not harm each other."""

import asyncio
import collections
import contextlib

import h2.errors
import h2.events
import h2.settings

from harness.waiting import WAIT_SECONDS, run_in_background
from traffic import wire
from traffic.stress.http2 import RST_STREAM, Http2Connection
from traffic.stress.link import Cut, Link

# Kestrel keeps a rejected stream for five seconds unless its client ends it, and tolerates 2,048 such streams.
REJECTED_STREAMS = 3000


def serve_http2(handle):
    """Returns a backend that calls `handle(stream, path)` for each request but those for /, which get status 200."""

    async def serve_stream(stream):
        with contextlib.suppress(Cut):
            path = (await stream.read_head())[":path"]
            await (respond(stream) if path == "/" else handle(stream, path))

    async def serve(sock):
        tasks = []
        link = Link(sock.dup())
        await Http2Connection(link, accept=lambda it: tasks.append(asyncio.create_task(serve_stream(it)))).task

    return lambda sock: asyncio.run(serve(sock))


async def respond(stream, _path=None):
    """Reads the whole request, and responds with its trailers."""
    while await stream.read():
        pass
    await stream.send_head({":status": "200", "x-who": "api", **stream.trailers}, has_body=False)


async def hang(stream, _path):
    await stream.wait_for_reset()


async def start_post(connection, path):
    stream = connection.open()
    await stream.send_head({":method": "POST", ":scheme": "http", ":authority": "api", ":path": path})
    return stream


def run_client(port, converse):
    """Returns the result of `converse(connection)`."""

    async def run():
        connection = Http2Connection(await Link.connect(port.address))
        return await asyncio.wait_for(converse(connection), WAIT_SECONDS)

    return asyncio.run(run())


def test_http2_request_trailers_reach_the_application(mesh):
    async def converse(connection):
        stream = await start_post(connection, "/sum")
        await stream.write(b"parcel")
        await stream.end({"x-checksum": "7"})
        return await stream.read_head()

    _, _, port = mesh.start_pair("http2", tcp=serve_http2(respond))
    mesh.wait_for_outcome(port, "api")
    assert run_client(port, converse).get("x-checksum") == "7"


def test_stalled_uploads_do_not_stall_an_open_call(mesh):
    """Twenty stalled uploads exceed 4 MiB, which was the window of a connection."""

    async def converse(connection):
        call = await start_post(connection, "/")
        stalled = [await start_post(connection, "/stalled") for _ in range(20)]
        await asyncio.gather(*(it.write(bytes(400_000)) for it in stalled))
        await call.write(bytes(5_000_000))
        await call.end()
        return await call.read_head()

    agent = mesh.start_agent()
    agent.write_config("proxy-defaults", "global", Config={"protocol": "http2", "local_request_timeout_ms": 0})
    agent.write_config("service-resolver", "api", RequestTimeout="1h")
    agent.add_service("api", tcp=serve_http2(hang))
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, "api")
    assert run_client(port, converse)[":status"] == "200"


def test_rejected_streams_do_not_cut_an_open_call(mesh):
    async def reject(stream, _path):
        await stream.send_head({":status": "403"}, has_body=False)

    async def converse(connection):
        call = await start_post(connection, "/")
        for _ in range(REJECTED_STREAMS // 100):
            for stream in [await start_post(connection, "/rejected") for _ in range(100)]:
                assert (await stream.read_head())[":status"] == "403"
                # The client's own sidecar would otherwise keep the stream.
                connection.send(RST_STREAM, 0, stream.id, bytes(4))
        await call.end()
        return await call.read_head()

    _, _, port = mesh.start_pair("http2", tcp=serve_http2(reject))
    mesh.wait_for_outcome(port, "api")
    assert run_client(port, converse)[":status"] == "200"


def test_request_timeout_ends_an_upload_only_while_the_application_is_silent(mesh):
    async def handle(stream, path):
        if path == "/slow/silent":
            await stream.wait_for_reset()
        await stream.send_head({":status": "200"})
        await asyncio.sleep(5)
        while await stream.read():
            pass
        await stream.end({"x-read": "all"})

    async def upload(connection, path):
        stream = await start_post(connection, path)
        with contextlib.suppress(Cut):  # The response ends the upload.
            await stream.write(bytes(1_000_000))
            await stream.end()
        head = await stream.read_head()
        while await stream.read():
            pass
        return head[":status"], stream.trailers.get("x-read")

    async def converse(connection):
        return await asyncio.gather(upload(connection, "/slow/silent"), upload(connection, "/slow/streaming"))

    agent = mesh.start_agent()
    agent.set_protocol("http2")
    agent.set_routes("api", ({"PathPrefix": "/slow"}, {"RequestTimeout": "4s"}))
    agent.add_service("api", tcp=serve_http2(handle), config={"local_request_timeout_ms": 0})
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, "api")
    assert run_client(port, converse) == [("504", None), ("200", "all")]


def test_failed_dial_fails_all_requests_that_wait_for_the_host(mesh):
    """The frozen sidecar never completes a handshake. Twenty dials in a row would exceed the route's timeout."""
    agent = mesh.start_agent()
    agent.set_protocol("http2")
    agent.write_config("service-resolver", "api", ConnectTimeout="1s")
    api = agent.add_service("api")
    mesh.wait_until(lambda: f"address={api.address}:21000" in api.process.read_log(), "the sidecar of api listens")
    api.process.freeze()
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_until(lambda: b"connection timeout" in port.get("/").body, "a dial times out")

    requests = [run_in_background(port.fetch_outcome) for _ in range(20)]
    assert {it.result() for it in requests} == {503}


def test_large_upload_is_resent_if_a_draining_proxy_refuses_it(mesh):
    """The instance takes as much as a sidecar would, and then refuses the stream."""

    def serve(sock):
        link = wire.Link(sock, client=False)
        link.h2.update_settings({h2.settings.SettingCodes.INITIAL_WINDOW_SIZE: 256 * 1024})
        link.h2.increment_flow_control_window(1 << 30)
        received = collections.Counter()
        while data := sock.recv(65536):
            for event in link.h2.receive_data(data):
                if isinstance(event, h2.events.DataReceived):
                    received[event.stream_id] += len(event.data)
                    if refusals and received[event.stream_id] == 256 * 1024:
                        link.h2.reset_stream(event.stream_id, refusals.pop())
                    elif not refusals and not event.stream_ended:
                        link.h2.acknowledge_received_data(len(event.data), event.stream_id)
                elif isinstance(event, h2.events.StreamEnded):
                    lengths.append(received[event.stream_id])
                    link.h2.send_headers(event.stream_id, [(":status", "200"), ("x-who", "api")], end_stream=True)
            sock.sendall(link.h2.data_to_send())

    refusals, lengths = [], []
    agent = mesh.start_agent()
    agent.set_protocol("http2")
    agent.add_native("api", tcp=serve)
    port = agent.add_service("web", ["api"]).get_upstream("api")
    mesh.wait_for_outcome(port, "api")

    refusals.append(h2.errors.ErrorCodes.REFUSED_STREAM)
    assert port.fetch_outcome("/", {}, "POST", bytes(1_000_000)) == "api"
    assert (refusals, lengths[-1]) == ([], 1_000_000)
