"""Keeps the error of one TLS socket from reaching the others.

After a write to a closed connection, Python leaves the error in OpenSSL's queue, which belongs to the thread. The
thread's next read on any other socket then raises BrokenPipeError instead of waiting, so a test would take a healthy
connection for closed. See https://github.com/python/cpython/issues/148594.
"""

import _ssl
import ctypes
import ssl

# The lookup also searches the libraries that the module depends on. A module that is built into Python has no file.
_clear_errors = ctypes.CDLL(getattr(_ssl, "__file__", None)).ERR_clear_error


class IsolatedTlsSocket(ssl.SSLSocket):
    """`sendall` calls `send`, and `recv` and `recv_into` call `read`."""

    def send(self, *args):
        _clear_errors()
        return super().send(*args)

    def read(self, *args):
        _clear_errors()
        return super().read(*args)

    def do_handshake(self, *args):
        _clear_errors()
        return super().do_handshake(*args)
