"""The paths of the repository and of the executable, and the temporary files of a test."""

import json
import os
import tempfile
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[3]
# eng/setup.sh installs programs such as Vault and Terraform here.
PROGRAMS = REPOSITORY / "artifacts/programs"


def get_binary():
    """Returns the path of the executable to test: PRAETOR_BINARY, or else the output of `dotnet build`."""
    return os.environ.get("PRAETOR_BINARY") or str(REPOSITORY / "artifacts/bin/Praetor/debug/praetor")


def make_directory():
    """Returns the path of a new, empty directory. The sandbox removes the directory."""
    return tempfile.mkdtemp()


def write_file(path, content):
    """Writes the content as `encode` returns it, and creates missing directories. Returns the path."""
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_bytes(encode(content))
    return path


def encode(content):
    """Returns bytes unchanged, a string as UTF-8, and any other value as JSON."""
    if isinstance(content, bytes):
        return content
    return (content if isinstance(content, str) else json.dumps(content)).encode()
