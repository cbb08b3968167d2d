"""The store of backups answers with elements that lack their members. Expected: the leader warns, aborts its upload, and goes on."""

import http.server
import threading

from field import *


class Store(http.server.BaseHTTPRequestHandler):
    def do_GET(
        self, body=b"<ListMultipartUploadsResult><Upload><UploadId>x</UploadId></Upload></ListMultipartUploadsResult>"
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
threading.Thread(target=http.server.ThreadingHTTPServer((address(1), 9000), Store).serve_forever, daemon=True).start()
s3 = {
    "bucket": "backups",
    "endpoint": f"http://{address(1)}:9000",
    "force_path_style": True,
    "access_key_id": "key",
    "secret_access_key": "hush",
}
a = Agent(config={"backups": {"s3": s3}})
check(
    until(lambda: "The backup has failed: s3://backups/" in a.output() or a.process.poll() is not None) and a.ready(),
    "it warns and runs",
    a.output()[-1500:],
)
check(any(path.endswith("uploadId=ours") for path in deleted), "the upload whose part was refused is aborted", deleted)
check("hush" not in a.output() + a.get("/v1/agent/self").text, "the secret is not shown")
done()
