"""Reads and writes msgpack as Consul does: strings may hold any bytes, and there are no extensions."""
import io
import struct

NUMBERS = {0xca: "f", 0xcb: "d", 0xcc: "B", 0xcd: "H", 0xce: "I", 0xcf: "Q", 0xd0: "b", 0xd1: "h", 0xd2: "i", 0xd3: "q"}
LENGTHS = {0xd9: (bytes, 1), 0xda: (bytes, 2), 0xdb: (bytes, 4), 0xdc: (list, 2), 0xdd: (list, 4), 0xde: (dict, 2), 0xdf: (dict, 4)}
CONSTANTS = {0xc0: None, 0xc2: False, 0xc3: True}


def unpack(file):
    """The next value. A string is text if it is UTF-8, and bytes otherwise. A key, which may be a map, becomes text."""
    first = file.read(1)[0]
    if first < 0x80 or first >= 0xe0:
        return first - 256 * (first >= 0xe0)
    if first in CONSTANTS:
        return CONSTANTS[first]
    if first in NUMBERS:
        return struct.unpack(">" + NUMBERS[first], file.read(struct.calcsize(NUMBERS[first])))[0]
    if first in LENGTHS:
        kind, length = LENGTHS[first][0], int.from_bytes(file.read(LENGTHS[first][1]), "big")
    else:
        kind, length = (dict, first & 15) if first < 0x90 else (list, first & 15) if first < 0xa0 else (bytes, first & 31)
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
        code = 0xcb if isinstance(value, float) else 0xd3 if value < 0 else 0xcf
        return struct.pack(">B" + NUMBERS[code], code, value)
    if isinstance(value, list):
        return struct.pack(">BI", 0xdd, len(value)) + b"".join(map(pack, value))
    if isinstance(value, dict):
        return struct.pack(">BI", 0xdf, len(value)) + b"".join(pack(key) + pack(inner) for key, inner in value.items())
    raw = value.encode() if isinstance(value, str) else value
    return struct.pack(">BI", 0xdb, len(raw)) + raw
