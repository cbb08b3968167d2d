#!/usr/bin/env python3
"""Prints the licences and notices of the third-party software in the executable. eng/release.sh runs it.

    eng/notices.py PACKAGES_LOCK_JSON

It reads the packages in NuGet's cache, so restore them first. It needs no network.
"""

import collections
import json
import os
import pathlib
import re
import sys
from xml.etree import ElementTree

ROOT = pathlib.Path(__file__).resolve().parent.parent
CACHE = pathlib.Path(os.environ.get("NUGET_PACKAGES") or pathlib.Path.home() / ".nuget/packages")
# For packages that name a licence, but do not contain its text.
STANDARD_TEXTS = {"Apache-2.0": ROOT / "LICENSE"} | {path.stem: path for path in (ROOT / "eng/licenses").iterdir()}


def read(path):
    return path.read_text(encoding="utf-8-sig", errors="replace").strip()


def describe(name, version):
    """Returns a line with the package's name and copyright, and the files with its licence and its notices."""
    directory = CACHE / name.lower() / version
    manifest = ElementTree.parse(directory / f"{name.lower()}.nuspec")
    owner = manifest.findtext(".//{*}copyright") or f"by {manifest.findtext('.//{*}authors')}"
    files = sorted(directory.iterdir())
    licences = [path for path in files if re.match(r"licen[cs]e", path.name, re.IGNORECASE)]
    notices = [path for path in files if re.match(r"(third-?party-?)?notice", path.name, re.IGNORECASE)]
    if not licences:
        licence = manifest.findtext(".//{*}license")
        if licence not in STANDARD_TEXTS:
            sys.exit(
                f"{name} {version} has no text for its licence {licence}. "
                "Check that Praetor may ship the package, and add the text to eng/licenses."
            )
        licences = [STANDARD_TEXTS[licence]]
    return f"{name} {version}, {owner}", licences + notices


def main(lock_file):
    # Many packages have the same text, which is printed once.
    users = collections.defaultdict(list)
    for packages in json.loads(read(pathlib.Path(lock_file)))["dependencies"].values():
        for name, package in sorted(packages.items()):
            line, files = describe(name, package["resolved"])
            for path in files:
                users[read(path)].append(line)
    users[read(ROOT / "src/Praetor.Envoy/NOTICE")].append("Envoy's API")
    users[read(ROOT / "ui/dist/licenses.txt")].append("The web UI")

    sys.stdout.reconfigure(encoding="utf-8")
    print(
        "Praetor contains third-party software. Each section lists components, and then a licence or notice for them."
    )
    for text, lines in users.items():
        print("", "=" * 80, *lines, "-" * 80, text, sep="\n")


main(*sys.argv[1:])
