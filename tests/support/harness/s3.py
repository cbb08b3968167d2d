"""A fake S3 bucket with the name `backups`, on port 9000 of host 1."""

import base64
import hashlib
import urllib.parse

from harness.hosts import get_address
from harness.web import serve_http


class StrictBucket:
    """A bucket in eu-west-1 that requires a checksum for each part, and rejects the deletion of a missing object."""

    def __init__(self):
        self.objects = {}
        serve_http(self.respond, (get_address(1), 9000))

    def respond(self, request):
        url = urllib.parse.urlsplit(request.path)
        key = urllib.parse.unquote(url.path).removeprefix("/backups").lstrip("/")
        if "/eu-west-1/s3/" not in request.headers["Authorization"]:
            return 301, build_error("PermanentRedirect"), ("x-amz-bucket-region", "eu-west-1")
        if request.command == "POST":
            return 200, "<Result><UploadId>1</UploadId></Result>"
        if request.command == "PUT":
            digest = hashlib.md5(request.body)
            if request.headers["Content-MD5"] != base64.b64encode(digest.digest()).decode():
                return 400, build_error("InvalidRequest")
            self.objects[key] = request.body
            return 200, "", ("ETag", f'"{digest.hexdigest()}"')
        if not key:
            listed = (
                f"<Contents><Key>{name}</Key><Size>{len(it)}</Size></Contents>" for name, it in self.objects.items()
            )
            return 200, f"<Result>{''.join(listed)}</Result>"
        if key not in self.objects:
            return 404, build_error("NoSuchKey")
        if request.command == "DELETE":
            del self.objects[key]
            return 204, ""
        return 200, self.objects[key]


def build_error(code):
    return f"<Error><Code>{code}</Code><Message>Rejected.</Message></Error>"
