#!/usr/bin/python3
"""Measures the lists of a register without and with a derived column, on the only node of a closed network.

The column is a private amount less the private amounts of the payments that refer to the record.  A record has 0 to 2
payments.  The times are medians of whole requests, without the check of digests in the client."""
import argparse
import pathlib
import statistics
import sys
import time

RATIO_MAX = 1.5
PAGE_ROWS = 100
parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--rows", type=int, default=100_000)
parser.add_argument("--columns", type=int, default=12, help="private ones; fewer load faster, and raise the ratio")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from jotchain import ApiError, Client  # noqa: E402
from wallets import Key  # noqa: E402

from register_tool.command_cost import measure_command  # noqa: E402

NOTES = [f"note_{chr(ord('a') + number)}" for number in range(OPTIONS.columns - 1)]
BALANCE = "derived balance: decimal(2) = amount - sum(payments.amount by invoice);"


def register(node: harness.Node, version: int, derived: str) -> None:
    file = harness.FOLDER / "billing.jot"
    file.write_text(f"""contract billing version {version};
collection invoices keep history {{
    key id: string(1..9);
    amount: private decimal(2);
    {"".join(f"{name}?: private string(1..20);" for name in NOTES)}
    {derived}
    create, update, erase;
}}
collection payments {{
    key id: string(1..9);
    invoice: ref invoices;
    amount: private decimal(2);
    create;
}}
""")
    node.cli("contract", "register", file)


def fill(node: harness.Node) -> None:
    rows = range(OPTIONS.rows)
    tables = {
        "invoices": [["id", "amount", *NOTES],
                     *([f"I{row:07}", f"{row * 7919 % 997}.50", *["some words"] * len(NOTES)] for row in rows)],
        "payments": [["id", "invoice", "amount"],
                     *([f"P{part}{row:07}", f"I{row:07}", "1.25"] for row in rows for part in range(row % 3))]}
    for name, lines in tables.items():
        file = harness.FOLDER / f"{name}.csv"
        file.write_text("".join(",".join(line) + "\n" for line in lines))
        measure_command("import", file, "--action", name, "--yes", "--final", "--home", node.home)


def measure(client: Client, query: dict[str, object], repeats: int, path: str = "/v1/private/invoices") -> float:
    """Returns milliseconds.  The first request can wait for new sort keys, and does not count."""
    def is_ready() -> bool:
        try:
            return bool(client.request(path, query))
        except ApiError as error:
            if error.status != 503:
                raise
            return False

    harness.wait_for("the read model", is_ready)
    times = []
    for _ in range(repeats):
        time.sleep(0.1)  # stays within the default rates
        begin = time.perf_counter()
        client.request(path, query)
        times.append(time.perf_counter() - begin)
    return 1000 * statistics.median(times)


def main() -> None:
    node = harness.Node("node")
    node.create_network("Office", key="founder", founder="Anna", template="none", closed=True,
                        difficulty=None).start("--alone")
    register(node, 1, "")
    node.cli("roles", "Anna", "--give", "reads_invoices,reads_payments")
    fill(node)
    client = Client(node.api, network=node.network)
    client.sign_in(Key("founder"))
    pages = []
    for version, derived in enumerate(("", BALANCE), 2):
        register(node, version, derived)
        for name in "invoices", "payments":  # waits until the node has loaded their private values
            stored = measure(client, {"sort": "amount", "limit": PAGE_ROWS}, 5, f"/v1/private/{name}")
        pages.append(measure(client, {"limit": PAGE_ROWS}, 41))
    assert client.list("invoices", private=True, key=["I0000002"])["records"][0]["derived"] == {"balance": "881.00"}
    print(f"{OPTIONS.rows:,} rows, in ms\npage without and with the column: {pages[0]:.1f}, {pages[1]:.1f}")
    print(f"payments sorted by a stored private column: {stored:.1f}")
    for label, rows in ("all", OPTIONS.rows), ("a tenth", OPTIONS.rows // 10):
        chosen: dict[str, object] = {"lt.id": f"I{rows:07}"}
        print(f"{label}: sorted {measure(client, chosen | {'sort': 'balance'}, 5):.1f}, "
              f"filtered {measure(client, chosen | {'gt.balance': '500'}, 5):.1f}, "
              f"added up {measure(client, chosen | {'of': 'balance'}, 5, '/v1/totals/invoices/private'):.1f}")
    print(f"The ratio of the pages is {pages[1] / pages[0]:.2f}; the target is at most {RATIO_MAX}.")
    sys.exit(pages[1] / pages[0] > RATIO_MAX)


main()
