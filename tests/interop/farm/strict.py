"""strict.py PORT: a Remote Execution server that builds nothing, but enforces limits that real servers have.

It wants a key in its own header, batches of at most 64 KiB, and timeouts of at most 20 minutes. An action with a
timeout times out, and one without meets a broken worker. Each action is printed.
"""

import sys
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import islice

import grpc

BATCH = 64 << 10
blobs: dict[bytes, bytes] = {}


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number: int, value: int | bytes) -> bytes:
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


def decode(message: bytes) -> dict[int, list]:
    """The values of a protocol buffer by field number."""
    stream, fields = iter(message), defaultdict(list)

    def number(byte: int) -> int:
        return byte if byte < 128 else byte & 127 | number(next(stream)) << 7

    for byte in stream:
        key, value = number(byte), number(next(stream))
        fields[key >> 3].append(bytes(islice(stream, value)) if key & 7 else value)
    return fields


def execute(request: dict[int, list], context: grpc.ServicerContext) -> bytes:
    seconds = sum(sum(decode(timeout)[1]) for timeout in decode(blobs[request[6][0]])[6])
    print(f"{seconds} skip={sum(request[3])}", flush=True)
    if seconds > 1200:
        context.abort(grpc.StatusCode.INVALID_ARGUMENT, "the timeout is too long")
    status = field(1, 4) + field(2, b"deadline") if seconds else field(1, 13) + field(2, b"broken worker")
    return field(1, b"operation") + field(3, 1) + field(5, field(2, field(3, status)))


def answer(method: str, requests: Iterator[bytes], context: grpc.ServicerContext) -> bytes:
    if ("x-api-key", "secret") not in context.invocation_metadata():
        context.abort(grpc.StatusCode.UNAUTHENTICATED, "no key")
    request, *_ = requests
    if method == "GetCapabilities":
        return field(1, field(4, BATCH)) + field(2, field(2, 1))
    if method == "FindMissingBlobs":
        return b"".join(field(2, digest) for digest in decode(request)[2] if sum(decode(digest)[2]) < 1 << 20)
    if method == "BatchUpdateBlobs":
        if len(request) > BATCH:
            context.abort(grpc.StatusCode.INVALID_ARGUMENT, "the batch is too large")
        blobs.update((blob[1][0], b"".join(blob[2])) for blob in map(decode, decode(request)[2]))
    return execute(decode(request), context) if method == "Execute" else b""


class Handler(grpc.GenericRpcHandler):
    def service(self, details: grpc.HandlerCallDetails) -> grpc.RpcMethodHandler:
        method = details.method.rsplit("/")[-1]
        return grpc.stream_unary_rpc_method_handler(lambda requests, context: answer(method, requests, context))


server = grpc.server(ThreadPoolExecutor(4), [Handler()])
server.add_insecure_port(f"127.0.0.1:{sys.argv[1]}")
server.start()
server.wait_for_termination()
