#!/usr/bin/python3
"""Measures a clerk's list on a quiet node, and while 200 addresses on loopback send entries to a form.

The register has twelve private columns and a history, and the node has the default limits.  The list is filtered and
sorted by private columns.  Quiet and flooded rounds alternate, and their medians are compared.  The exit status is 1
if the list takes more than twice as long.  The senders share the processor with the node and the clerk."""
import argparse
import asyncio
import collections
import concurrent.futures
import contextlib
import multiprocessing
import pathlib
import statistics
import sys
import time
from typing import Any

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--rows", type=int, default=1000, help="at least 400")
parser.add_argument("--pause", type=float, default=0.2, help="seconds between two entries of an address; can be 0")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from jotchain import Client  # noqa: E402
from wallets import Key  # noqa: E402

from register_tool.ledger import Ledger, request_page  # noqa: E402
from register_tool.workload import TOWNS, write_rows  # noqa: E402

ADDRESSES, RATIO_MAX = 200, 2
ROUNDS, ROUND_SECONDS = 3, 3  # in longer ones, the inbox would fill up and only refuse
CLERK_PAUSE_SECONDS = 0.1
BODY = "name=Ida+Berg&street=Quay+1&email=ida%40example.org"
ENTRY = ("POST /published/members/Join HTTP/1.1\r\nHost: 127.0.0.1\r\n"
         f"Content-Type: application/x-www-form-urlencoded\r\nContent-Length: {len(BODY)}\r\n\r\n{BODY}").encode()


async def send_entry(port: int, address: str) -> str:
    """Returns the status."""
    with contextlib.suppress(ConnectionError, IndexError):
        reader, writer = await asyncio.open_connection("127.0.0.1", port, local_addr=(address, 0))
        with contextlib.closing(writer):
            writer.write(ENTRY)
            return (await reader.read()).split()[1].decode()
    return "none"


def flood(port: int, end: float) -> list[str]:
    statuses = []

    async def keep_sending(number: int) -> None:
        await asyncio.sleep(OPTIONS.pause * number / ADDRESSES)
        while time.monotonic() < end:
            statuses.append(await send_entry(port, f"127.1.0.{number + 1}"))
            await asyncio.sleep(OPTIONS.pause)

    async def send_all() -> None:
        await asyncio.gather(*map(keep_sending, range(ADDRESSES)))

    asyncio.run(send_all())
    return statuses


def time_lists(clerk: Any, end: float) -> list[float]:
    seconds: list[float] = []
    while time.monotonic() + CLERK_PAUSE_SECONDS < end:
        time.sleep(CLERK_PAUSE_SECONDS)
        begin = time.monotonic()
        assert request_page(clerk, TOWNS[len(seconds) % len(TOWNS)])
        seconds.append(time.monotonic() - begin)
    return seconds


def start_office() -> tuple[Ledger, Any]:
    file = write_rows(harness.FOLDER / "members.csv", OPTIONS.rows, "Quay")
    ledger = Ledger(str(pathlib.Path(OPTIONS.program).resolve()), file.parent, file)
    source = file.with_suffix(".jot")
    source.write_text(source.read_text().replace("version 1", "version 2")
                      + 'form "Join" = members ask name, street, email;\n')
    ledger.node.cli("contract", "register", source)
    ledger.import_rows(file)
    clerk = Client(ledger.node.api, network=ledger.node.network)
    clerk.sign_in(Key("founder"))
    clerk.request("/v1/published", body={"collection": "members", "view": "Join", "version": 2, "on": True})
    return ledger, clerk


def main() -> int:
    ledger, clerk = start_office()
    quiet: list[float] = []
    flooded: list[float] = []
    statuses: collections.Counter[str] = collections.Counter()
    time_lists(clerk, time.monotonic() + ROUND_SECONDS)  # fills the node's memory of private values
    with concurrent.futures.ProcessPoolExecutor(1, multiprocessing.get_context("fork")) as strangers:
        for _ in range(ROUNDS):
            quiet += time_lists(clerk, time.monotonic() + ROUND_SECONDS)
            end = time.monotonic() + ROUND_SECONDS
            sent = strangers.submit(flood, int(ledger.node.api.rpartition(":")[2]), end)
            flooded += time_lists(clerk, end)
            statuses.update(sent.result())
    ledger.stop()
    print(f"{statuses.total() / ROUNDS / ROUND_SECONDS:.0f} entries per second, by status: {dict(statuses)}")
    assert statuses["200"] > 0, "the form has taken no entry"
    for name, seconds in ("quiet", quiet), ("flooded", flooded):
        print(f"{name}: median {statistics.median(seconds) * 1000:.1f} ms, longest {max(seconds) * 1000:.1f} ms, "
              f"{len(seconds)} lists")
    ratio = statistics.median(flooded) / statistics.median(quiet)
    print(f"ratio: {ratio:.2f} (target: at most {RATIO_MAX})")
    return int(ratio > RATIO_MAX)


sys.exit(main())
