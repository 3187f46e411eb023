"""Measures how long the offline page takes to verify a statement in Chromium, until it shows the tables.

    PYTHONPATH=tests/support /usr/bin/python3 bench/statement_page.py build/release/jotchain [CHANGES]

Each record has four revisions.  Three bring two private values and a private reason, and the last is a sign-off."""
import sys
import time

from browser.devtools import Browser
from auditing.invented import AMY, InventedLedger, private_schema
from auditing.page import OfflinePage
from auditing.verifiers import pack

REVISIONS = 4
CENTS = {"type": "string", "format": "decimal:2"}


def main(changes: int) -> None:
    ledger = InventedLedger({"schema": {"properties": {"mass": CENTS, "price": private_schema(CENTS)}},
                             "signs": [{"name": "checked"}], "history": {}})
    for number in range(changes // REVISIONS):
        for revision in range(1, REVISIONS):
            record = {"id": f"W{number}", "owner": "alpha", "revision": revision, "location": f"Hall {number % 40}",
                      "day": "2026-01-01", "mass": f"{number}.{revision}0", "price": ledger.seal(f"{revision}.99"),
                      "customer": ledger.seal(f"Customer {number}")}
            ledger.write(f"W{number}", record, reason=ledger.seal("A typing error"))
        ledger.write(f"W{number}", record | {"checked": {"by": AMY, "meaning": "Checked"}}, AMY)
    parts, pin = ledger.make_statement()
    statement, page = pack(parts), OfflinePage(Browser())
    page.call("Performance.enable")
    begun = time.monotonic()
    shown = page.verify(statement, pin)
    assert shown.startswith("Verified"), shown
    seconds = time.monotonic() - begun
    used = {one["name"]: one["value"] for one in page.call("Performance.getMetrics")["metrics"]}
    print(f"{changes:,} changes in {len(parts['trails/things.txt']) / 2**20:.0f} MiB: {seconds:.1f} s, "
          f"{used['ProcessTime']:.1f} s of processor time, {used['JSHeapUsedSize'] / 2**20:.0f} MiB of heap")


main(int(sys.argv[2]) if len(sys.argv) > 2 else 100_000)
