"""A service on grpcio, whose messages are plain bytes. Run it with Debian's Python. The argument is the port."""

import concurrent.futures
import sys

import grpc


def list_values(key, context):
    """Responds with the values of one metadata key, in Python's notation."""
    return repr([value for name, value in context.invocation_metadata() if name == key.decode()]).encode()


def measure(message, _context):
    return b"%d" % len(message)


def echo(messages, _context):
    yield from messages


def export(_message, _context):
    for _ in range(20):
        yield bytes(100_000)


handlers = {
    "Values": grpc.unary_unary_rpc_method_handler(list_values),
    "Length": grpc.unary_unary_rpc_method_handler(measure),
    "Echo": grpc.stream_stream_rpc_method_handler(echo),
    "Export": grpc.unary_stream_rpc_method_handler(export),
}
server = grpc.server(
    concurrent.futures.ThreadPoolExecutor(500), [grpc.method_handlers_generic_handler("shop", handlers)]
)
server.add_insecure_port(f"127.0.0.1:{sys.argv[1]}")
server.start()
server.wait_for_termination()
