"""What the applications share: an HTTP client, and the files of the run."""

import collections
import http.client
import json
import os
import time
from pathlib import Path

WORK = Path(os.environ["WORK"])
TIMEOUT_SECONDS = 10
UNKNOWN = object()
Response = collections.namedtuple("Response", "json index")


class Failure(Exception):
    """An application did not work. `status` is the HTTP status, or 0 if there was none."""

    def __init__(self, text, status=0):
        super().__init__(text)
        self.status = status


def need(condition, text):
    if not condition:
        raise Failure(text)


def need_soon(condition, text):
    end = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        need(time.monotonic() < end, text)
        time.sleep(0.1)


class Client:
    """Sends each request once, over a new connection."""

    def __init__(self, host, port, headers=None, timeout=TIMEOUT_SECONDS, **options):
        kind = http.client.HTTPSConnection if "context" in options else http.client.HTTPConnection
        self.connect = lambda: kind(host, port, timeout=timeout, **options)
        self.headers = headers or {}

    def call(self, method, path, body=None, accept=(200, 204)):
        connection = self.connect()
        try:
            connection.request(method, path, json.dumps(body) if isinstance(body, dict) else body, self.headers)
            response = connection.getresponse()
            text = response.read().decode(errors="replace")
        except (OSError, http.client.HTTPException) as error:
            raise Failure(f"{method} {path}: {error!r}") from error
        finally:
            connection.close()
        if response.status not in accept:
            raise Failure(f"{method} {path}: {response.status} {text}", response.status)
        is_json = text and "json" in response.getheader("Content-Type", "")
        return Response(json.loads(text) if is_json else None, int(response.getheader("X-Consul-Index", 0)))


def connect_agent(application, **options):
    """A client of the local agent, with the application's own ACL token."""
    return Client("127.0.0.1", 8500, {"X-Consul-Token": (WORK / f"{application}.token").read_text().strip()}, **options)


def read_epoch():
    """A name for the time between two restores, or "restoring"."""
    return (WORK / "epoch").read_text().strip() or "restoring"
