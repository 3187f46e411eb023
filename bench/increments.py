#!/usr/bin/python3
"""Measures the continuous backup of one edit in a small and in a large register with twelve private columns: the delay
until the node reports it as backed up, the bytes that the place gains, and the processor time of restic and of the
thread that runs it.  The place is in /dev/shm.  The figures leave out up to half a second for restic's password,
because restic chooses that work anew for each repository."""
import argparse
import os
import pathlib
import statistics
import sys
import time

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("program", help="a release build of jotchain; it must be the first argument")
parser.add_argument("--rows", type=int, nargs=2, default=(1_000, 100_000), metavar=("FEW", "MANY"))
parser.add_argument("--edits", type=int, default=5, help="in each register")
OPTIONS = parser.parse_args()

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.append(str(ROOT / "tests/support"))
from harness import FOLDER, jotchain, wait_for, wait_until_idle  # noqa: E402
from lone_server import LoneServer  # noqa: E402

TARGET_RATIO = 1.5
PAUSE_SECONDS = 22  # longer than the pause of the node, so that each edit is a lone one
PATIENCE_SECONDS = 7_200
COLUMNS = "id,section,name,born,fee,street,postcode,town,email,phone,joined,locker,tariff,remarks\n"


def import_rows(server: LoneServer, text: str, action: str) -> None:
    file = FOLDER / "people.csv"
    file.write_text(text)
    jotchain("import", file, "--action", action, "--yes", "--home", server.node.home, timeout=PATIENCE_SECONDS)


def create_register(server: LoneServer, rows: int) -> None:
    import_rows(server, COLUMNS + "".join(
        f"P{row},rowing,Person {row},1980-05-17,{row}.50,Quay {row},24103,Kiel,p{row}@example.org,0431 {row},"
        f"2020-01-31,{row % 9999 + 1},full,Has a key\n" for row in range(rows)), "create_people")
    wait_until_idle([server.node])
    jotchain("backups", "run", "--home", server.node.home, timeout=PATIENCE_SECONDS)


def read_costs(server: LoneServer) -> tuple[float, float]:
    """Returns the bytes at the place, and the processor time in seconds."""
    def read_times(folder: pathlib.Path) -> list[int]:
        return [int(field) for field in (folder / "stat").read_text().rpartition(")")[2].split()[11:15]]

    process = pathlib.Path(f"/proc/{server.node.process.pid}")
    thread = next(task for task in process.glob("task/*") if (task / "comm").read_text() == "increments\n")
    ticks = sum(read_times(thread)[:2] + read_times(process)[2:])
    return (sum(file.stat().st_size for file in server.place.rglob("*") if file.is_file()),
            ticks / os.sysconf("SC_CLK_TCK"))


def measure_edit(server: LoneServer, number: int) -> list[float]:
    client, before = server.sign_in(), read_costs(server)
    begin = time.monotonic()
    record = {"id": "P0", "section": "rowing", "town": f"Town {number}"}
    height = client.submit_and_follow({"action": "update_people", "record": record, "revision": number + 1})["height"]
    wait_for("the increment", lambda: server.read_sent_height() >= height)
    delay = time.monotonic() - begin
    time.sleep(PAUSE_SECONDS)
    return [delay, *(now - then for now, then in zip(read_costs(server), before, strict=True))]


def main() -> None:
    source = FOLDER / "club.jot"
    source.write_text((ROOT / "src/testing/test_node/usual_register.hpp").read_text().split('R"(')[1].split(')";')[0])
    print(f"{f'median of {OPTIONS.edits} edits':20}{'delay, s':>10}{'bytes':>10}{'CPU, s':>10}")
    medians: list[list[float]] = []
    for rows in OPTIONS.rows:
        server = LoneServer(f"office{len(medians)}", source, "clerk,reads_people")
        server.speed_up_restic()
        create_register(server, rows)
        edits = [measure_edit(server, number) for number in range(OPTIONS.edits)]
        server.node.kill()
        medians.append([statistics.median(column) for column in zip(*edits, strict=True)])
        print("{:<20}{:10.2f}{:10.0f}{:10.2f}".format(f"{rows:,} rows", *medians[-1]), flush=True)
    print(f"{'ratio':20}" + "".join(f"{many / few:10.2f}" for few, many in zip(*medians, strict=True)))
    print(f"target: each ratio is at most {TARGET_RATIO}")


main()
