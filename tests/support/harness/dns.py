"""Parses the output of dig(1), which `Agent.dig` returns."""

import re


def parse_status(output):
    """Returns the response code, such as NOERROR."""
    return re.search(r"status: (\w+)", output)[1]


def parse_section(output, name):
    """Returns the records of a section such as ANSWER. Each record is a list of name, TTL, class, type and data."""
    found = re.search(rf";; {name} SECTION:\n(.*?)(?:\n\n|\Z)", output, re.S)
    lines = found[1].splitlines() if found else []
    return [line.split(None, 4) for line in lines if line and not line.startswith(";")]
