"""Reads and writes msgpack as Consul does: strings may hold any bytes, and there are no extensions."""

import io
import struct

NUMBERS = {0xCA: "f", 0xCB: "d", 0xCC: "B", 0xCD: "H", 0xCE: "I", 0xCF: "Q", 0xD0: "b", 0xD1: "h", 0xD2: "i", 0xD3: "q"}
LENGTHS = {
    0xD9: (bytes, 1),
    0xDA: (bytes, 2),
    0xDB: (bytes, 4),
    0xDC: (list, 2),
    0xDD: (list, 4),
    0xDE: (dict, 2),
    0xDF: (dict, 4),
}
CONSTANTS = {0xC0: None, 0xC2: False, 0xC3: True}


def unpack(file):
    """Returns the next value. A string is text if it is UTF-8, and bytes otherwise. A key, which may be a map, becomes text."""
    first = file.read(1)[0]
    if first < 0x80 or first >= 0xE0:
        return first - 256 * (first >= 0xE0)
    if first in CONSTANTS:
        return CONSTANTS[first]
    if first in NUMBERS:
        return struct.unpack(">" + NUMBERS[first], file.read(struct.calcsize(NUMBERS[first])))[0]
    if first in LENGTHS:
        kind, length = LENGTHS[first][0], int.from_bytes(file.read(LENGTHS[first][1]), "big")
    else:
        kind, length = (
            (dict, first & 15) if first < 0x90 else (list, first & 15) if first < 0xA0 else (bytes, first & 31)
        )
    if kind is dict:
        return {str(unpack(file)): unpack(file) for _ in range(length)}
    if kind is list:
        return [unpack(file) for _ in range(length)]
    raw = file.read(length)
    try:
        return raw.decode()
    except UnicodeDecodeError:
        return raw


def unpack_all(raw):
    file, values = io.BytesIO(raw), []
    while file.tell() < len(raw):
        values.append(unpack(file))
    return values


def pack(value):
    """A bytearray is taken as encoded already."""
    if isinstance(value, bytearray):
        return bytes(value)
    if value is None or isinstance(value, bool):
        return bytes(code for code, constant in CONSTANTS.items() if constant is value)
    if isinstance(value, (int, float)):
        code = 0xCB if isinstance(value, float) else 0xD3 if value < 0 else 0xCF
        return struct.pack(">B" + NUMBERS[code], code, value)
    if isinstance(value, list):
        return struct.pack(">BI", 0xDD, len(value)) + b"".join(map(pack, value))
    if isinstance(value, dict):
        return struct.pack(">BI", 0xDF, len(value)) + b"".join(pack(key) + pack(inner) for key, inner in value.items())
    raw = value.encode() if isinstance(value, str) else value
    return struct.pack(">BI", 0xDB, len(raw)) + raw
