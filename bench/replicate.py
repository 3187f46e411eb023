#!/usr/bin/python3
"""Measures `jotchain replicate` against plain COPY of the same rows into the same tables, with durable commits.

The backfill writes into tables without secondary indexes.  Following writes one commit for each block into tables with
all indexes.  The reference is psql with rows that are ready in a file.  It only adds rows, while jotchain also reads
the blocks, locks the cursor and replaces old records.  The node has validated the blocks before, which
bench/validation.py measures.  A block has 1,000 transactions.  Each figure is the best of the rounds."""
import argparse
import pathlib
import signal
import subprocess
import time

import validation
import harness
from postgres import SERVER_ENV, Server, start_replicate, wait_for_event

PER_BLOCK = 1_000_000  # positions
SCHEMA = (harness.TESTS.parent / "src/services/postgres/schema.sql").read_text()
QUERIES = {
    "blocks": f"SELECT * FROM jotchain.blocks WHERE height * {PER_BLOCK} BETWEEN {{}} AND {{}}",
    "transactions": "SELECT * FROM jotchain.transactions WHERE position BETWEEN {} AND {}",
    "versions": "SELECT * FROM jotchain.versions WHERE position BETWEEN {} AND {}",
    "records": "SELECT collection, key, value FROM jotchain.versions AS v WHERE position BETWEEN {} AND {} AND "
               "value IS NOT NULL AND NOT EXISTS (SELECT FROM jotchain.versions WHERE collection = v.collection AND "
               "key = v.key AND position > v.position) ORDER BY 1, 2"}


def write_copy_script(server, name, ranges):
    """Writes a script for psql with one transaction for each range of heights."""
    commands = []
    for first, last in ranges:
        commands.append(r"\echo 'BEGIN;'")
        for table, query in QUERIES.items():
            commands += [rf"\echo 'COPY jotchain.{table} FROM STDIN;'",
                         f"COPY ({query.format(first * PER_BLOCK, (last + 1) * PER_BLOCK - 1)}) TO STDOUT;", r"\echo '\\.'"]
        commands.append(r"\echo 'COMMIT;'")
    path = harness.FOLDER / name
    path.write_text(server.sql("\n".join(commands)) + "\n")
    return path


def time_script(server, url, path):
    server.sql("CHECKPOINT")
    start = time.monotonic()
    subprocess.run(server.psql("-f", path, url=url), env=SERVER_ENV, check=True)
    return time.monotonic() - start


def time_replicate(server, node, *arguments):
    """Returns the seconds from the connection to the last commit of blocks."""
    server.sql("CHECKPOINT")
    start_replicate(node, server.url, "--log-level", "debug", *arguments)
    wait_for_event(node, "following")
    node.kill(signal.SIGTERM)
    times = {event["event"]: event["time"] for event in node.events(node.offset)}
    return (times["replicated"] - times["replicating"]) / 1_000


def report(title, rows, ours, reference, target):
    print(f"{title}, {rows:,} rows: COPY {rows / min(reference):,.0f} rows/s, jotchain {rows / min(ours):,.0f} rows/s "
          f"(ratio {min(reference) / min(ours):.2f}), target {target}", flush=True)


def count_rows(path):
    return sum("\t" in line for line in path.open())


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", metavar="PROGRAM")
    parser.add_argument("--chain", help="the file that keeps the chain (default: next to PROGRAM)")
    parser.add_argument("--transactions", type=validation.parse_count, default=400_000)
    parser.add_argument("--rounds", type=int, default=2)
    options = parser.parse_args()
    build = pathlib.Path(options.program).resolve().parent
    chain = options.chain or build / "long_chain.txt"
    if not options.chain or not validation.copy_blocks(chain, options.transactions, "/dev/null"):
        validation.make_chain(chain, options.transactions, build / "jotchain-bench-long-chain")

    # The seed tells the node that it has all blocks.
    seed, node = (validation.make_node(name, chain) for name in ("seed", "copy"))
    for each in (seed, node):
        validation.copy_blocks(chain, options.transactions, each.home / "blocks.txt")
        each.start(*validation.NODE_OPTIONS, mine=False)
    final = seed.status()["finality"]["final"]["height"]
    harness.wait_for("the state to be saved", lambda: all(
        (storage := each.status()["storage"])["saved"] == final and not storage["writing_base"] for each in (seed, node)))
    node.kill(signal.SIGTERM)
    (node.home / "blocks.txt").unlink()
    peer = ("--peer", f"127.0.0.1:{seed.port}")

    server = Server(autovacuum="off")
    server.sql("CREATE DATABASE reference")
    reference = server.url_of("reference")
    drop = "SET client_min_messages = error; DROP SCHEMA IF EXISTS jotchain, jotchain_views CASCADE;"
    tables, indexes = SCHEMA.partition("\n-- PART 3")[0].split("\n-- PART 2")
    half = final // 2
    ours, theirs = {"backfill": [], "following": []}, {"backfill": [], "following": []}
    for number in range(options.rounds):
        server.sql(drop)
        ours["backfill"].append(time_replicate(server, node, *peer))
        if number == 0:
            whole = write_copy_script(server, "whole.sql", [(0, final)])
            first_half = write_copy_script(server, "first_half.sql", [(0, half)])
            blocks = write_copy_script(server, "blocks.sql", [(height, height) for height in range(half + 1, final + 1)])
        node.cli("replicate", "--to", server.url, "--rewind", half)
        server.sql("VACUUM FULL jotchain.blocks, jotchain.transactions, jotchain.versions, jotchain.records")
        ours["following"].append(time_replicate(server, node, *peer, "--commit-blocks", 1))

        server.sql(drop + tables, reference)
        theirs["backfill"].append(time_script(server, reference, whole))
        server.sql(drop + tables, reference)
        time_script(server, reference, first_half)
        server.sql("--" + indexes, reference)
        theirs["following"].append(time_script(server, reference, blocks))
    report("backfill", count_rows(whole), ours["backfill"], theirs["backfill"], 0.7)
    report("following", count_rows(blocks), ours["following"], theirs["following"], 0.8)


if __name__ == "__main__":
    main()
