"""Backups failed with S3 Object Lock, were never deleted in Google Cloud Storage, and ignored the profile's region.

https://docs.aws.amazon.com/AmazonS3/latest/API/API_PutObject.html
https://cloud.google.com/storage/docs/xml-api/delete-object
"""

from harness.files import make_directory, write_file
from harness.hosts import get_address
from harness.s3 import StrictBucket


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
