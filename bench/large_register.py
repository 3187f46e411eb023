#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Compares a register of 60 tables with one of 4, each on the only node of a closed network.

Each table has 17 private columns with labels in three languages, a history, and a reference to the table before it.
The two nodes take turns, and the times are medians."""
import argparse
import pathlib
import statistics
import subprocess
import sys
import time
from collections.abc import Callable

COLUMNS = 17
parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--tables", type=int, default=60)
parser.add_argument("--requests", type=int, default=41, help="for each median")
OPTIONS = parser.parse_args()

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tests/support"))
import harness  # noqa: E402
from archives import CERTIFICATE_SCRIPT, ROOT  # noqa: E402
from jotchain import Client  # noqa: E402
from wallets import Key  # noqa: E402

from register_tool.command_cost import measure_command  # noqa: E402


def write_table(number: int, further: int) -> str:
    columns = [f"c{column}" for column in range(COLUMNS + further)]
    lines = ["key id: string(1..9)", *([f"parent?: ref t{number - 1}s"] if number else []),
             *(f"{name}?: private string(1..99)" for name in columns), "create, update, delete, erase by admin"]
    labels = "".join(f'labels "{language}" {{\n'
                     + "".join(f'    t{number}s.{name}: "Label of {name} in {language}";\n' for name in columns) + "}\n"
                     for language in ("de", "fr", "it"))
    body = "".join(f"    {line};\n" for line in lines)
    return f"collection t{number}s singular t{number}, keep history {{\n{body}}}\n{labels}"


class Office:
    def __init__(self, tables: int) -> None:
        self.tables, self.version, self.edits = tables, 0, 0
        self.node = harness.Node(f"tables_{tables}")
        self.node.create_network("Office", key="founder", founder="Anna", template="none", closed=True, difficulty=None)
        self.node.start("--alone", "--api-rate", 0)
        print(f"The first version of {tables} tables took {self.add_column():.1f} s.", flush=True)
        roles = ["reads_t1s_certificates", *(f"reads_t{number}s" for number in range(tables))]
        self.node.cli("roles", "Anna", "--give", ",".join(roles))
        for table, header, parent in ("t0s", "id,c0", ""), ("t1s", "id,parent,c0", "R0,"):
            file = harness.FOLDER / f"{table}.csv"
            file.write_text("\n".join([header, *(f"R{row},{parent}Value {row}" for row in range(300))]))
            measure_command("import", file, "--action", table, "--yes", "--final", "--home", self.node.home)
        self.client = Client(self.node.api, network=self.node.network, retry_seconds=900)
        self.client.sign_in(Key("founder"))

    def add_column(self) -> float:
        """Registers the next version, in which the table t1s has one more column."""
        self.version += 1
        file = harness.FOLDER / "office.jot"
        file.write_text(f"contract office version {self.version};\n"
                        + "".join(write_table(one, self.version - 1 if one == 1 else 0) for one in range(self.tables))
                        + 'certificate "Permit" for t1s { show c0, parent.c0; issue by admin; }\n')
        return measure_command("contract", "register", file, "--home", self.node.home).seconds

    def measure_column_bytes(self) -> float:
        log = self.node.home / "blocks.log"
        before = log.stat().st_size
        self.add_column()
        harness.wait_until_idle([self.node])
        return int(log.stat().st_size - before) / 1000

    def measure_edit(self) -> float:
        self.edits += 1
        return measure_call(lambda: self.client.update("t1s", "R1", {"c1": f"Edit {self.edits}"}))

    def measure_page(self) -> float:
        return measure_call(lambda: self.client.request("/v1/private/t1s", {"limit": 50}))

    def measure_certificate(self) -> float:
        self.node.cli("submit", "--final", "set_t1_site", "url=https://office.example", "name=Office")
        subprocess.run(["node", CERTIFICATE_SCRIPT, ROOT / "clients/js/src/node.js", "certify", self.node.api,
                        self.node.home / "wallet.jwe", "t1s", "R2"], env=harness.ENV, capture_output=True, check=True)
        harness.wait_until_idle([self.node])
        site = harness.FOLDER / f"site_{self.tables}"
        self.node.cli("site", site, "--no-record")
        return max(int(file.stat().st_size) for file in site.glob("certificate-*.jwe")) / 1000


def measure_call(call: Callable[[], object]) -> float:
    begin = time.perf_counter()
    call()
    return 1000 * (time.perf_counter() - begin)


def main() -> None:
    offices = Office(4), Office(OPTIONS.tables)
    for label, measure, count, target in (("adding a column, s", Office.add_column, 3, 3),
                                          ("adding a column, kB of blocks", Office.measure_column_bytes, 3, 3),
                                          ("one edit with the library, ms", Office.measure_edit, OPTIONS.requests, 1.2),
                                          ("a page of rows, ms", Office.measure_page, OPTIONS.requests, 1.2),
                                          ("a certificate, kB", Office.measure_certificate, 1, 1.2)):
        turns = [[measure(office) for office in offices] for _ in range(count)]
        small, large = (statistics.median(turn[index] for turn in turns) for index in (0, 1))
        print(f"{label}: {small:.2f} and {large:.2f}, ratio {large / small:.2f}; the target is {target}", flush=True)


main()
