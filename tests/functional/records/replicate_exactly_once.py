"""`jotchain replicate` writes each final block once, whatever crashes, and `--check` finds each false row."""
# Threat: false-database
import json
import pathlib
import re
import signal

from harness import TESTS, Node, jotchain, wait_for
from homes import build_final_chain, write_blocks
from postgres import PASSWORD, Server, start_replicate, wait_for_event

TIP, FINAL = 37, 32
chain = build_final_chain(TIP, transactions=1)
server = Server(fsync="off")
seed = write_blocks(Node("seed"), chain).start(mine=False)
assert seed.status()["finality"]["final"]["height"] == FINAL
copy = Node("copy")


def run(*arguments, code=0, url=server.url):
    output = copy.cli("replicate", "--to", url, *arguments, code=code)
    assert PASSWORD not in output, output
    return output


def check(*trust, code=0):
    return json.loads(run("--check", "--json", "--node", seed.api, *(trust or ("--network", seed.network)), code=code))


def read_tables():
    return [server.sql(f"SELECT * FROM jotchain.{table} AS t ORDER BY t")
            for table in ("cursor", "blocks", "transactions", "versions", "records")]


def wait_until_writer_is_blocked():
    wait_for("the writer to wait for the lock", lambda: server.sql(
        "SELECT 1 FROM pg_stat_activity WHERE application_name = 'jotchain' AND wait_event_type = 'Lock'"))


# Mistakes are reported at once, and never with the password.
assert "password authentication failed" in run(seed.magnet, url=server.url.replace("@", "x@"), code=3)
for wrong in (f"postgresql://u:a@{PASSWORD}@db/l", f"postgresql://u:{PASSWORD}/@db/l", f"postgresql://u:{PASSWORD}%@db/l"):
    assert "--to needs a URL" in run(seed.magnet, url=wrong, code=2)
assert "Pass its magnet link" in run(code=2)
assert "only reads" in run(seed.magnet, "--mine", code=2)
assert "contains no ledger" in run("--rewind", 1, code=1)
server.sql("CREATE DATABASE latin ENCODING LATIN1 LOCALE 'C' TEMPLATE template0; CREATE DATABASE by_hand")
assert "not UTF8" in run(seed.magnet, url=server.url_of("latin"), code=1)
server.sql((TESTS.parent / "src/services/postgres/schema.sql").read_text(), server.url_of("by_hand"))

# The backfill has one transaction for each segment, and builds the indexes last.
copy.start("--full", link=seed.magnet, mine=False)
wait_for("the node to have all blocks", lambda: copy.status()["height"] == TIP)
copy.kill(signal.SIGTERM)
start_replicate(copy, server.url)
assert wait_for_event(copy, "following")["height"] == FINAL
commits = server.rows("SELECT min(height), max(height), min(xmin::text::int) AS xid FROM jotchain.blocks "
                      "GROUP BY xmin::text ORDER BY 1")
assert [(row["min"], row["max"]) for row in commits] == [(0, 9), (10, 19), (20, 29), (30, FINAL)], commits
assert int(server.sql("SELECT xmin FROM pg_class WHERE relname = 'versions_by_record'")) > commits[-1]["xid"]
assert re.fullmatch(r"backfill: block 9 of \d+ \(\d+ %\), about \d+ \w+ left", copy.event("backfill")["text"])
assert server.sql("SELECT id FROM jotchain.blocks ORDER BY height").split() == \
    [chain.tip.ancestor(height).id for height in range(FINAL + 1)]
assert server.sql("SELECT count(*), min(action), max(actions) FROM jotchain.transactions") == f"{FINAL - 2}|set_roles|35"
assert server.sql("SELECT count(*) FROM pg_class WHERE relkind = 'S'") == server.sql("SELECT count(*) FROM pg_trigger") == "0"
complete = read_tables()

# The check begins with the network or with a pin, and without options uses the data directory and its node.
assert check()["height"] == FINAL
assert check("--pin", f"16.{chain.tip.ancestor(16).id}")["verified"]
assert run("--check").startswith("VERIFIED\n")
copy.kill(signal.SIGTERM)
assert "not the one that you trust" in check("--network", "0" * 64, code=1)["reason"]
assert "not the one that you trust" in check("--pin", f"16.{chain.tip.ancestor(17).id}", code=1)["reason"]
assert "which network you trust" in jotchain("replicate", "--to", server.url, "--check", "--node", seed.api, code=2)

# It finds a changed, a missing and an added row.  A rewind to the cursor repairs them.
wallet = chain.founder.kid
for statement, kind, record in [
        ("UPDATE jotchain.records SET value = value || ' ' WHERE collection = 'wallets'", "changed", f"wallets/{wallet}"),
        ("DELETE FROM jotchain.records WHERE collection = 'seqs'", "missing", f"seqs/{wallet}"),
        ("INSERT INTO jotchain.records VALUES ('grades', 'C1/S1', '1')", "added", "grades/C1/S1")]:
    server.sql(statement)
    assert check(code=1)["differences"] == [{"kind": kind, "record": record}]
    assert re.search(rf"^{kind} +{record}$", run("--check", "--node", seed.api, code=1), re.M)
    run("--rewind", FINAL)
    assert read_tables() == complete

# A database that forges its other tables too gains nothing.
for lie, undo, reason in [
        ("INSERT INTO jotchain.records VALUES ('a', 'b', '1'); INSERT INTO jotchain.versions VALUES ('a', 'b', 0, '1')",
         "DELETE FROM jotchain.versions WHERE collection = 'a'", "changed, missing or added"),
        (f"UPDATE jotchain.cursor SET height = 28, block = '{chain.tip.ancestor(28).id}'",
         f"UPDATE jotchain.cursor SET height = {FINAL}", "changed, missing or added"),
        (f"UPDATE jotchain.cursor SET height = {TIP}, block = '{chain.tip.id}'", "", "is not final yet"),
        ("UPDATE jotchain.cursor SET block = 'other'", "", "is not the final block")]:
    server.sql(lie)
    assert reason in check(code=1)["reason"], lie
    server.sql(undo)
    run("--rewind", FINAL)
assert "has no block 99" in run("--rewind", 99, code=1)

# kill -9 of the writer in the middle of a transaction.
assert "Blocks removed: 17" in run("--rewind", 15)
assert check()["height"] == 15
rewound = read_tables()
lock = server.open_transaction("LOCK jotchain.records IN SHARE MODE")
start_replicate(copy, server.url, "--peer", f"127.0.0.1:{seed.port}")
wait_until_writer_is_blocked()
copy.kill()
lock.communicate()
assert read_tables() == rewound

# kill -9 of the server in the middle of a transaction, with two writers.  They continue by themselves.
lock = server.open_transaction("LOCK jotchain.records IN SHARE MODE")
start_replicate(copy, server.url, "--peer", f"127.0.0.1:{seed.port}", "--commit-blocks", 1)
wait_until_writer_is_blocked()
second = start_replicate(Node("second"), server.url, seed.magnet, "--commit-blocks", 1)
wait_for("the new node to get all blocks, although the database is locked", lambda: second.status()["height"] == TIP)
server.kill()
lock.communicate()
wait_for_event(copy, "replication_failed")
wait_for("the status to show it", lambda: "PostgreSQL is interrupted" in str(copy.status()["advice"]))
server.start()
wait_for("the metric", lambda: f"\njotchain_replication_height {FINAL}\n" in copy.cli("metrics"))
assert "PostgreSQL" not in str(copy.status()["advice"])
for writer in (copy, second):
    wait_for_event(writer, "following")
    writer.kill(signal.SIGTERM)
assert read_tables() == complete and check()["verified"]
assert (second.home / "full_sync").exists(), "the node must never start from a snapshot"
assert server.sql("SELECT count(DISTINCT xmin::text) FROM jotchain.blocks WHERE height > 15") == str(FINAL - 15)

# A node with another final chain stops and explains.  After the rewind that it names, it continues.
seed.kill()
seed = write_blocks(Node("fork"), build_final_chain(TIP, transactions=1, fork_at=23)).start(mine=False)
copy = Node("copy_of_fork")
assert "--rewind 22`" in run(seed.magnet, "--port", -1, code=3)
assert read_tables() == complete
assert "is not the final block" in check(code=1)["reason"]
run("--rewind", 22)
start_replicate(copy, server.url, seed.magnet)
wait_for_event(copy, "following")
assert check()["height"] == FINAL

# A running writer notices a database of another network.
server.sql("UPDATE jotchain.cursor SET network = 'other'")
assert copy.process.wait(300) == 3
log = pathlib.Path(copy.log.name)
assert "Each network needs a database of its own" in log.read_text()
assert not any(PASSWORD in path.read_text() for path in log.parent.glob("*.log"))
