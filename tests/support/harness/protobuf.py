"""The wire format of Protocol Buffers, without a schema."""


def encode_varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + encode_varint(number >> 7)


def encode_field(number, value):
    """Encodes a field that is a string, bytes or an encoded message."""
    value = value if isinstance(value, bytes) else value.encode()
    return encode_varint(number << 3 | 2) + encode_varint(len(value)) + value


def read_varint(buffer, at):
    """Returns the number at an offset, and the offset after it."""
    value, after = (0, at + 1) if buffer[at] < 128 else read_varint(buffer, at + 1)
    return value << 7 | buffer[at] & 127, after


def decode_fields(buffer):
    """Yields the number and the value of each field. Raises IndexError for a truncated message."""
    at = 0
    while at < len(buffer):
        key, at = read_varint(buffer, at)
        value, start = (8, at) if key & 7 == 1 else read_varint(buffer, at)
        at = start + {0: 0, 1: value, 2: value}[key & 7]
        if at > len(buffer):
            raise IndexError
        yield key >> 3, buffer[start:at] if key & 7 else value
