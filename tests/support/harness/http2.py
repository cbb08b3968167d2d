"""gRPC frame by frame, for requests and responses that no library sends. Headers are written as literals."""

import socketserver
import struct

from harness.protobuf import encode_varint
from harness.waiting import run_in_background
from harness.web import ThreadedServer

DATA, HEADERS, RESET, SETTINGS, PING, GOAWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
END_STREAM, END_HEADERS, ACK = 1, 4, 1
PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"


def encode_frame(kind, flags, stream, payload=b""):
    return len(payload).to_bytes(3, "big") + struct.pack(">BBI", kind, flags, stream) + payload


def encode_literal(text):
    text = text.encode()
    return (bytes([len(text)]) if len(text) < 127 else b"\x7f" + encode_varint(len(text) - 127)) + text


def encode_headers(fields, ends=False, stream=1):
    return encode_frame(
        HEADERS,
        END_HEADERS | ends,
        stream,
        b"".join(b"\0" + encode_literal(name) + encode_literal(value) for name, value in fields.items()),
    )


def encode_data(payload, ends=False, stream=1):
    return encode_frame(DATA, int(ends), stream, payload)


def encode_message(payload, compressed=False):
    return struct.pack(">BI", compressed, len(payload)) + payload


def read_frames(connection):
    """Yields the type, flags and payload of each frame until the connection closes. Acknowledges settings and pings."""
    with connection.makefile("rb") as file:
        while len(head := file.read(9)) == 9:
            kind, flags, payload = head[3], head[4], file.read(int.from_bytes(head[:3], "big"))
            if kind in (SETTINGS, PING) and not flags & ACK:
                connection.sendall(encode_frame(kind, ACK, 0, payload if kind == PING else b""))
            yield kind, flags, payload


def serve_grpc(respond, endpoint, tls=None, at_first_data=False):
    """Serves one call on each connection. `respond(header block, body)` returns the frames. `server.open` has the open calls."""

    class Call(socketserver.BaseRequestHandler):
        def handle(self):
            server.open.add(self)
            with tls.wrap_socket(self.request, server_side=True) if tls else self.request as connection:
                connection.sendall(encode_frame(SETTINGS, 0, 0))
                preface, parts = b"", {HEADERS: b"", DATA: b""}
                while len(preface) < len(PREFACE):
                    preface += connection.recv(1) or b"?"
                for kind, flags, payload in read_frames(connection):
                    if kind in parts:
                        parts[kind] += payload
                        if kind == DATA and parts[DATA] == payload != b"" if at_first_data else flags & END_STREAM:
                            connection.sendall(respond(parts[HEADERS], parts[DATA]))

        def finish(self):
            server.open.discard(self)

    server = ThreadedServer(endpoint, Call)
    server.open = set()
    run_in_background(server.serve_forever)
    return server


GRPC_HEADERS = {":status": "200", "content-type": "application/grpc"}
OK_TRAILERS = encode_headers({"grpc-status": "0"}, ends=True)
SERVING = encode_message(b"\x08\x01")


def encode_reply(body, **fields):
    """Returns the frames of a call that succeeds."""
    return encode_headers({**GRPC_HEADERS, **fields}) + encode_data(body) + OK_TRAILERS


def encode_error(code, text):
    return encode_headers({**GRPC_HEADERS, "grpc-status": str(code), "grpc-message": text}, ends=True)
