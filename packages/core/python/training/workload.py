"""Typical work for the compiler's profile, with the standard library's source as input.

It must not use threads, processes, the network or randomness: the profile has to be the same every time.
"""

import argparse
import array
import ast
import base64
import bisect
import collections
import contextlib
import copy
import csv
import dataclasses
import datetime
import difflib
import functools
import heapq
import html.parser
import io
import itertools
import json
import marshal
import math
import operator
import pickle
import pprint
import re
import struct
import textwrap
import tokenize
import tomllib
import types
import urllib.parse
from collections.abc import AsyncIterator, Generator, Iterator
from fractions import Fraction
from typing import Any


def source_code(text: str) -> None:
    tree = ast.parse(text)
    collections.Counter(type(node).__name__ for node in ast.walk(tree))
    code = marshal.dumps(compile(ast.unparse(tree), "module", "exec"))
    for _ in range(10):
        marshal.loads(code)
    tokenize.untokenize(tokenize.generate_tokens(io.StringIO(text).readline))


def strings(text: str) -> None:
    lines = text.splitlines()
    list(difflib.unified_diff(lines, text.replace("self", "this").splitlines()))
    textwrap.fill(text, 60)
    for pattern in r"\w+", r"(?m)^\s*(def|class) (\w+)", r"(?i)\b[a-f]+\d*\b", r"'.*?'|\"[^\"]*\"":
        collections.Counter(re.findall(pattern, text)).most_common(20)
        re.sub(pattern, lambda match: match[0].upper(), text)
    index: dict[str, list[int]] = collections.defaultdict(list)
    for number, line in enumerate(lines):
        for word in line.strip().lower().split():
            if word.isalpha() and not word.startswith("_") and "x" not in word:
                index[word[:8]].append(number)
        urllib.parse.parse_qs(urllib.parse.urlencode({"line": line[:20], "number": number}))
    page = "".join(f'<p id="{word}">{len(at):>5} für {at!r} €</p>' for word, at in sorted(index.items()))
    html.parser.HTMLParser().feed(base64.b64decode(base64.b64encode(page.encode())).decode())


def serialization(text: str) -> None:
    rows: list[dict[str, Any]] = [
        {"id": number, "text": line, "words": line.split(), "share": len(line) / 80, "empty": not line, "parent": None}
        for number, line in enumerate(text.splitlines())
    ]
    for key in ("text", "share", "id") * 3:
        rows = pickle.loads(pickle.dumps(json.loads(json.dumps(rows))))
        rows.sort(key=operator.itemgetter(key))
    table = io.StringIO()
    csv.DictWriter(table, rows[0]).writerows(rows)
    sum(int(row[0]) * float(row[3]) for row in csv.reader(io.StringIO(table.getvalue())))
    pprint.pformat(copy.deepcopy(rows[:300]))
    section = "[row%d]\nshare = %.3f\n"
    tomllib.loads("".join(section % (row["id"], row["share"]) for row in rows[:500]))
    for row in rows:
        day, _ = struct.unpack("<Id", struct.pack("<Id", row["id"], row["share"]))
        datetime.datetime.fromisoformat((datetime.datetime(2000, 1, 1) + datetime.timedelta(day)).isoformat())


def partitions(total: int, largest: int) -> int:
    if total < 0 or largest == 0:
        return 0
    return 1 if total == 0 else partitions(total - largest, largest) + partitions(total, largest - 1)


def numbers() -> None:
    partitions(32, 32)
    sum(Fraction(1, n) for n in range(1, 600))
    str(pow(3, 2**600, 10**300 + 7) * math.factorial(500))
    values = array.array("q", (n * n % 10007 ^ n >> 3 & 255 for n in range(40000)))
    ordered = sorted(set(values) | set(range(0, 9000, 7)))
    queue: list[tuple[int, int]] = []
    for value in values[:10000]:
        heapq.heappush(queue, (bisect.bisect(ordered, value), value // 3))
    while queue:
        heapq.heappop(queue)
    grid = [[float(x * y) for x in range(40)] for y in range(40)]
    for _, y, x in itertools.product(range(20), range(1, 39), range(1, 39)):
        grid[y][x] += 0.25 * (grid[y - 1][x] + grid[y][x + 1]) - math.sqrt(abs(grid[y][x])) / 2.0
    functools.reduce(max, (sum(a * b for a, b in zip(row, column)) for row in grid for column in zip(*grid)))


@dataclasses.dataclass(slots=True)
class Node:
    value: int
    children: tuple["Node", ...] = ()

    @property
    def is_leaf(self) -> bool:
        return not self.children

    def __iter__(self) -> Iterator["Node"]:
        yield self
        for child in self.children:
            yield from child


class Tree(Node):
    def __init__(self, depth: int) -> None:
        super().__init__(depth, children=(Tree(depth - 1), Tree(depth - 1)) if depth else ())
        self.visits = 0


@types.coroutine
def pause() -> Generator[None, None, None]:
    yield


async def walk(tree: Node) -> AsyncIterator[Node]:
    for node in tree:
        await pause()
        yield node


async def visit(tree: Node) -> None:
    recent: collections.deque[int] = collections.deque(maxlen=10)
    cached = functools.lru_cache(8)(lambda *values, **options: min(values, **options))
    async for node in walk(tree):
        match node:
            case Tree(is_leaf=True):
                node.visits += 1
            case Node(value, [first, *_]):
                with contextlib.suppress(KeyError):
                    recent.append({0: 1, 1: 2}[cached(value, first.value, key=abs)])


def objects() -> None:
    list(visit(Tree(13)).__await__())
    parser = argparse.ArgumentParser("program", formatter_class=functools.partial(argparse.HelpFormatter, width=80))
    for number in range(100):
        parser.add_argument(f"--option-{number}", type=int)
        parser.parse_args([f"--option-{number}", "1"])


for name in "argparse", "difflib", "enum", "inspect", "tarfile", "typing":
    with open(f"Lib/{name}.py") as file:
        content = file.read()
    source_code(content)
    strings(content)
    serialization(content)
    numbers()
    objects()
