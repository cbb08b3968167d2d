"""gRPC frame by frame, for answers and requests that no library sends. Headers are written as literals."""

import socket
import struct

from peers import *

DATA, HEADERS, RESET, SETTINGS, PING, GOAWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
END_STREAM, END_HEADERS, ACK = 1, 4, 1
PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"


def frame(kind, flags, stream, payload=b""):
    return len(payload).to_bytes(3, "big") + struct.pack(">BBI", kind, flags, stream) + payload


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def literal(text):
    text = text.encode()
    return (bytes([len(text)]) if len(text) < 127 else b"\x7f" + varint(len(text) - 127)) + text


def headers(fields, ends=False, stream=1):
    return frame(
        HEADERS,
        END_HEADERS | ends,
        stream,
        b"".join(b"\0" + literal(name) + literal(value) for name, value in fields.items()),
    )


def data(payload, ends=False, stream=1):
    return frame(DATA, int(ends), stream, payload)


def message(payload, compressed=False):
    return struct.pack(">BI", compressed, len(payload)) + payload


def text_field(number, value):
    value = value if isinstance(value, bytes) else value.encode()
    return varint(number << 3 | 2) + varint(len(value)) + value


def read_varint(bytes_, at):
    value, after = (0, at + 1) if bytes_[at] < 128 else read_varint(bytes_, at + 1)
    return value << 7 | bytes_[at] & 127, after


def fields_of(bytes_):
    at = 0
    while at < len(bytes_):
        key, at = read_varint(bytes_, at)
        value, start = (8, at) if key & 7 == 1 else read_varint(bytes_, at)
        at = start + {0: 0, 1: value, 2: value}[key & 7]
        if at > len(bytes_):
            raise IndexError
        yield key >> 3, bytes_[start:at] if key & 7 else value


def frames(connection):
    """The kind, flags and payload of each frame until the connection ends. Acknowledges settings and pings."""
    with connection.makefile("rb") as file:
        while len(head := file.read(9)) == 9:
            kind, flags, payload = head[3], head[4], file.read(int.from_bytes(head[:3], "big"))
            if kind in (SETTINGS, PING) and not flags & ACK:
                connection.sendall(frame(kind, ACK, 0, payload if kind == PING else b""))
            yield kind, flags, payload


def grpc_server(answer, where, tls=None, at_first_data=False):
    """Serves one call on each connection. answer(header block, body) gives the frames. `server.open` has the connections that have not ended."""

    class Call(socketserver.BaseRequestHandler):
        def handle(self):
            server.open.add(self)
            with tls.wrap_socket(self.request, server_side=True) if tls else self.request as connection:
                connection.sendall(frame(SETTINGS, 0, 0))
                preface, parts = b"", {HEADERS: b"", DATA: b""}
                while len(preface) < len(PREFACE):
                    preface += connection.recv(1) or b"?"
                for kind, flags, payload in frames(connection):
                    if kind in parts:
                        parts[kind] += payload
                        if kind == DATA and parts[DATA] == payload != b"" if at_first_data else flags & END_STREAM:
                            connection.sendall(answer(parts[HEADERS], parts[DATA]))

        def finish(self):
            server.open.discard(self)

    server = WebServer(where, Call)
    server.open = set()
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


GRPC = {":status": "200", "content-type": "application/grpc"}
OK = headers({"grpc-status": "0"}, ends=True)
SERVING = message(b"\x08\x01")


def reply(body, **fields):
    """The frames of a call that succeeds."""
    return headers({**GRPC, **fields}) + data(body) + OK


def refusal(code, text):
    return headers({**GRPC, "grpc-status": str(code), "grpc-message": text}, ends=True)
