"""Reads all versions of some files from a Git bundle. Git itself would first rebuild every object in it."""

import zlib
from collections import defaultdict
from collections.abc import Callable, Iterator
from io import BytesIO

BLOB, OFFSET_DELTA, HASH_DELTA = 3, 6, 7


def number_bytes(stream: BytesIO) -> bytes:
    """The bytes of a number: all but the last have their top bit set."""
    found = stream.read(1)
    while found[-1] & 0x80:
        found += stream.read(1)
    return found


def inflate(stream: BytesIO) -> bytes:
    inflater, parts = zlib.decompressobj(), []
    while not inflater.eof:
        chunk = stream.read(2048)
        if not chunk:
            raise EOFError("the bundle is truncated")
        parts.append(inflater.decompress(chunk))
    stream.seek(-len(inflater.unused_data), 1)
    return b"".join(parts)


def apply_delta(base: bytes, delta: bytes) -> bytes:
    stream, parts = BytesIO(delta), []
    for _size in ("base", "result"):
        number_bytes(stream)
    while command := stream.read(1):
        if command[0] & 0x80:
            fields = b"".join([stream.read(1) if command[0] >> bit & 1 else b"\0" for bit in range(7)])
            start, size = int.from_bytes(fields[:4], "little"), int.from_bytes(fields[4:], "little")
            parts.append(base[start:start + (size or 0x10000)])
        else:
            parts.append(stream.read(command[0]))
    return b"".join(parts)


def blobs(bundle: bytes, is_wanted: Callable[[bytes], bool]) -> Iterator[bytes]:
    """The wanted files that are stored whole, and all that are stored as changes to them."""
    stream = BytesIO(bundle)
    stream.seek(bundle.index(b"\n\nPACK") + 10)
    pending, kept = [], set()
    deltas: dict[int, list[tuple[int, bytes]]] = defaultdict(list)
    for _ in range(int.from_bytes(stream.read(4))):
        offset, distance = stream.tell(), -1
        kind = number_bytes(stream)[0] >> 4 & 7
        if kind == HASH_DELTA:
            raise ValueError("the bundle depends on objects outside it")
        for byte in number_bytes(stream) if kind == OFFSET_DELTA else b"":
            distance = (distance + 1) << 7 | byte & 0x7F
        data = inflate(stream)
        if kind == BLOB and is_wanted(data):
            kept.add(offset)
            pending.append((offset, data))
        elif offset - distance in kept:
            kept.add(offset)
            deltas[offset - distance].append((offset, data))
    while pending:
        offset, data = pending.pop()
        yield data
        pending.extend((child, apply_delta(data, delta)) for child, delta in deltas[offset])
