#!/usr/bin/python3
"""Measures what a reading right and the log of reads cost a list, on the only node of a closed network.

An inspector lists the quarter of the rows that a rule on a private column opens, and a full reader filters by the same
condition.  The log cannot be switched off, so an older program serves the same data for that comparison.  It reads no
page twice, because the log joins repeats.  The times are medians of whole requests, without the check of digests."""
import argparse
import pathlib
import statistics
import sys
import time

RULE_RATIO_MAX = 1.5
LOG_RATIO_MAX = 1.1
LOG_ROUNDS = 5  # one start differs from the next by more than the log costs
PAGE_ROWS = 100
DISTRICTS = ["North", "East", "South", "West"]
parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--without-log", metavar="PROGRAM", help="a release build from before the log of reads")
parser.add_argument("--rows", type=int, default=100_000)
parser.add_argument("--columns", type=int, default=3, help="private ones, at least 2; more take longer to load")
parser.add_argument("--pages", type=int, default=41, help="for each median")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from jotchain import Client  # noqa: E402
from wallets import Key  # noqa: E402

from register_tool.command_cost import measure_command  # noqa: E402

Query = dict[str, object]
NOTES = [f"note_{chr(ord('a') + number)}" for number in range(OPTIONS.columns - 2)]
FILTER: Query = {"where.district": "North"}
LISTS: dict[str, Query] = {"by key": {}, "sorted by name": {"sort": "name"}, "searched": {"q": "holder"}}


def register(node: harness.Node, version: int, rule: str) -> None:
    file = harness.FOLDER / "licensing.jot"
    file.write_text(f"""contract licensing version {version};
collection holders keep history {{
    key id: string(1..9);
    district: private string(1..9);
    name: private string(1..20);
    {"".join(f"{name}?: private string(1..20);" for name in NOTES)}
    create, update, erase by admin;
    {rule}
}}
""")
    node.cli("contract", "register", file)


def fill(node: harness.Node) -> None:
    lines = [["id", "district", "name", *NOTES],
             *([f"H{row:07}", DISTRICTS[row % 4], f"Holder {row * 7919 % 99991}", *["some words"] * len(NOTES)]
               for row in range(OPTIONS.rows))]
    file = harness.FOLDER / "holders.csv"
    file.write_text("".join(",".join(line) + "\n" for line in lines))
    measure_command("import", file, "--action", "holders", "--yes", "--final", "--home", node.home)


def start(node: harness.Node, program: str) -> None:
    harness.JOTCHAIN = program
    node.start("--alone", "--api-rate", 0)


def sign_in(node: harness.Node, key: str) -> Client:
    """Waits until the node has loaded the private values."""
    client = Client(node.api, network=node.network, retry_seconds=900)
    client.sign_in(Key(key))
    harness.wait_for("the private values", lambda: client.request("/v1/private/holders", FILTER)["total"] == len(
        range(0, OPTIONS.rows, len(DISTRICTS))), 900)
    return client


def measure(*readers: tuple[Client, Query]) -> list[float]:
    """Returns the milliseconds of each.  They take turns, and must get the same pages."""
    times: list[list[float]] = [[] for _ in readers]
    position: Query = {}
    for _ in range(OPTIONS.pages):
        pages = []
        for own, (client, query) in zip(times, readers, strict=True):
            begin = time.perf_counter()
            pages.append(client.request("/v1/private/holders", query | position | {"limit": PAGE_ROWS}))
            own.append(time.perf_counter() - begin)
        assert all(page["private"] == pages[0]["private"] for page in pages)
        if "next" not in pages[0]:
            break
        position = {"after": pages[0]["next"]}
    return [1000 * statistics.median(own) for own in times]


def report(label: str, base: float, measured: float, target: float) -> bool:
    print(f"{label}: {base:.1f} and {measured:.1f} ms, ratio {measured / base:.2f} (at most {target})", flush=True)
    return measured / base <= target


def measure_after_restart(node: harness.Node, program: str) -> float:
    node.process.terminate()
    node.process.wait()
    start(node, program)
    return measure((sign_in(node, "founder"), {}))[0]


def main() -> None:
    node = harness.Node("node")
    harness.JOTCHAIN = OPTIONS.without_log or OPTIONS.program
    node.create_network("Office", *Key("alice").registration("inspector"), key="founder", founder="Anna",
                        template="none", closed=True, difficulty=None)
    start(node, harness.JOTCHAIN)
    register(node, 1, "")
    node.cli("roles", "Anna", "--give", "reads_holders")
    fill(node)
    print(f"{OPTIONS.rows:,} rows with {OPTIONS.columns} private columns, pages of {PAGE_ROWS}")
    results = []
    if OPTIONS.without_log:
        rounds = [[measure_after_restart(node, program) for program in (OPTIONS.without_log, OPTIONS.program)]
                  for _ in range(LOG_ROUNDS)]
        before, after = (statistics.median(times) for times in zip(*rounds, strict=True))
        results.append(report("without and with the log", before, after, LOG_RATIO_MAX))
    register(node, 2, 'read by inspector if district == "North";')
    full, inspector = sign_in(node, "founder"), sign_in(node, "alice")
    for label, query in LISTS.items():
        filtered, ruled = measure((full, query | FILTER), (inspector, query))
        results.append(report(f"filter and rule, {label}", filtered, ruled, RULE_RATIO_MAX))
    sys.exit(not all(results))


main()
