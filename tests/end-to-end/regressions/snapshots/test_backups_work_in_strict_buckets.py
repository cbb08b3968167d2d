"""Backups failed with S3 Object Lock, were never deleted in Google Cloud Storage, and ignored the profile's region.

https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutObject.html
https://cloud.google.com/storage/docs/xml-api/delete-object
"""

import base64
import hashlib
import urllib.parse

from harness.files import make_directory, write_file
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


def test_backups_work_in_strict_buckets(agent):
    bucket, home = StrictBucket(), make_directory()
    write_file(f"{home}/.aws/config", "[default]\nregion = eu-west-1\n")
    env = {"HOME": home, "AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "s", "AWS_EC2_METADATA_DISABLED": "true"}

    def back_up(*flags):
        store = ["-aws-s3-bucket=backups", f"-aws-s3-endpoint=http://{get_address(1)}:9000", "-aws-s3-force-path-style"]
        return agent.run_cli("snapshot", "agent", "-interval=0", "-retain=1", *store, *flags, env=env)

    first = back_up()
    assert first.returncode == 0 and len(bucket.objects) == 1, first
    (old,) = bucket.objects
    second = back_up()
    assert len(bucket.objects) == 1 and old not in bucket.objects, f"the old backup is deleted: {second}"
    wrong = back_up("-aws-s3-region=eu-west-3")
    assert "The bucket is in the region eu-west-1" in wrong.out + wrong.err, wrong
