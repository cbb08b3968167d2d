"""The store of backups responds with elements that lack their members.

Expected: the leader warns, aborts its upload, and goes on.
"""

import http.server
import threading

from harness.agents import Agent
from harness.hosts import get_address
from harness.waiting import wait_until


def test_incomplete_s3_responses_crash_no_server():
    class Store(http.server.BaseHTTPRequestHandler):
        def do_GET(
            self,
            body=b"<ListMultipartUploadsResult><Upload><UploadId>x</UploadId></Upload></ListMultipartUploadsResult>",
        ):
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def do_POST(self):
            self.do_GET(b"<InitiateMultipartUploadResult><UploadId>ours</UploadId></InitiateMultipartUploadResult>")

        def do_DELETE(self):
            deleted.append(self.path)
            self.do_GET(b"")

        def log_message(self, *_):
            pass

    deleted = []
    threading.Thread(
        target=http.server.ThreadingHTTPServer((get_address(1), 9000), Store).serve_forever, daemon=True
    ).start()
    s3 = {
        "bucket": "backups",
        "endpoint": f"http://{get_address(1)}:9000",
        "force_path_style": True,
        "access_key_id": "key",
        "secret_access_key": "hush",
    }
    agent = Agent(config={"backups": {"s3": s3}})
    wait_until(lambda: "The backup has failed: s3://backups/" in agent.read_log(), "the leader logs the failed backup")
    assert agent.is_ready(), "the leader keeps running"
    assert any(path.endswith("uploadId=ours") for path in deleted), (
        f"the upload whose part was rejected is aborted: {deleted}"
    )
    assert "hush" not in agent.read_log() + agent.get("/v1/agent/self").text, "the secret is not shown"
