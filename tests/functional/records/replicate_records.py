"""`jotchain replicate` follows a running network: typed views of hostile contracts, and private values."""
# Threat: hostile-names-in-sql, deleted-value-in-database, hostile-database-user
import json
import signal

from harness import FOLDER, create_network, student, wait_for, wait_until_idle
from postgres import PASSWORD, Server, start_replicate, wait_for_event

# Without recycling, a checkpoint deletes old WAL files.  Otherwise they keep their bytes until they are used again.
server = Server(fsync="off", wal_recycle="off", log_statement="all")
founder, copy = create_network("replicated", 2, "--interval", "1")
founder.start("--alone")
LONG = "n" * 63  # PostgreSQL cuts longer names
KEY = "x'); DROP TABLE jotchain.records; --\\\",{}é"
TEXT = "tab\t line\n\\.\n \\N \\u0000 \x01 ' \" 😀"


def register(version, members, values):
    source = FOLDER / "things.jot"
    source.write_text(f"""version {version};
        type Thing {{ key: string; select: string; {LONG}a: int; {LONG}b: bool; {members} }}
        collection things: Thing;
        collection {LONG}a: int;
        collection {LONG}b: [string];
        action put_thing(id: string, text: string) {{
            require(id != "refused", text);
            things[id] = {{ key: "own", select: text, {LONG}a: 1, {LONG}b: true, {values} }};
            {LONG}a[id] = 9007199254740991;
            {LONG}b[id] = [text];
            emit(text, {{ id }});
        }}
        action drop_thing(id: string) {{ delete things[id]; }}""")
    founder.cli("contract", "register", source)


def submit(action, code=0, **arguments):
    return founder.cli("submit", json.dumps({"action": action, **arguments}), code=code)


def wait_until_replicated():
    wait_until_idle([founder])
    final = founder.status()["finality"]["final"]["height"]
    wait_for("the last final block to be in the database", lambda: server.height() >= final)


def wait_for_column(view, name):
    wait_for(f"the column {name}", lambda: server.sql(
        f"SELECT 1 FROM pg_attribute WHERE attrelid = to_regclass('{view}') AND attname = '{name}'"))


def read_names():
    return {row["key"]: row["name"] for row in server.rows("SELECT * FROM jotchain_private_views.students")}


def files_with(text):
    server.sql("CHECKPOINT; SELECT pg_switch_wal(); CHECKPOINT")
    return [path for path in server.folder.rglob("*") if path.is_file() and text.encode() in path.read_bytes()]


# Without --private, no private value reaches the database, although the wallet may read it.
founder.cli("roles", "peer 2", "--give", "reads_students")
(FOLDER / "papers.jot").write_text("contract papers; collection papers { key id: int; scan: private file; "
                                   'seen: time default "2028-02-29T23:30:00Z"; create; }')
founder.cli("contract", "register", FOLDER / "papers.jot")
founder.cli("roles", "peer 2", "--give", "reads_papers")
founder.cli("submit", "create_paper", "id=1", f"scan=@{FOLDER / 'papers.jot'}", "--no-wait")
founder.cli("submit", student(1, "Ada Byron"), "--no-wait")
founder.cli("submit", student(2, "Grace Hopper"), "--no-wait")
start_replicate(copy, server.url, founder.magnet, "--member")
register(1, "size: string;", 'size: "large"')
submit("put_thing", id=KEY, text=TEXT)
submit("put_thing", id="gone", text="")
submit("drop_thing", id="gone")
assert "rule 1.03" in submit("put_thing", id="nul", text="\0", code=1), "the ledger has no record with U+0000"
wait_until_replicated()
wait_for_event(copy, "following")
wait_for("the node to have the names", lambda: "Ada Byron" in copy.cli("state", "students", "S001"))
assert not files_with("Ada Byron") and not server.sql("SELECT to_regnamespace('jotchain_private')")
assert list(server.rows("SELECT * FROM jotchain_views.students")[0]) == \
    ["key", "changed_by", "department", "id", "registered_by"]

# Names and values arrive unchanged, and names that differ only after 63 bytes remain different.
wait_for_column("jotchain_views.things", "size")
[thing] = server.rows("SELECT * FROM jotchain_views.things")
assert list(thing.values()) == [KEY, "own", 1, True, TEXT, "large"], thing
views = server.sql("SELECT viewname FROM pg_views WHERE schemaname = 'jotchain_views' AND viewname LIKE 'nnn%'").split()
assert {json.dumps(server.rows(f'SELECT value FROM jotchain_views."{view}" ORDER BY key DESC')[0]["value"])
        for view in views} == {"9007199254740991", json.dumps([TEXT])}
history = server.rows("SELECT action, value IS NULL AS deleted FROM jotchain.versions JOIN jotchain.transactions "
                      "USING (position) WHERE collection = 'things' AND key = 'gone' ORDER BY position")
assert history == [{"action": "put_thing", "deleted": False}, {"action": "drop_thing", "deleted": True}], history
assert server.sql("SELECT action FROM jotchain.versions JOIN jotchain.transactions USING (position) "
                  "WHERE collection = 'wallets' ORDER BY position DESC LIMIT 1") == "set_roles"
events = server.rows("SELECT events::json FROM jotchain.transactions WHERE action = 'put_thing' ORDER BY position")
assert events[0]["events"] == [{"action": 0, "data": {"id": KEY}, "text": TEXT}], events

# A value with U+0000, which jsonb refuses, has NULL in its columns and does not break the view.
assert server.sql("""BEGIN; INSERT INTO jotchain.records VALUES ('things', 'nul', '{"size":"\\u0000"}');
                     SELECT count(*), count(size) FROM jotchain_views.things; ROLLBACK""") == "2|1"

# A new member keeps the views of users.  A new type must wait for them, but does not stop the replication.
server.sql("CREATE VIEW public.report AS SELECT size FROM jotchain_views.things")
register(2, "size: string; colour: string;", 'size: "small", colour: "red"')
wait_for_column("jotchain_views.things", "colour")
register(3, "size: int; weight: int;", "size: 7, weight: 2")
server.sql("INSERT INTO jotchain.records VALUES ('things', 'new', '1')")  # the writer must replace a foreign row
submit("put_thing", id="new", text="")
wait_until_replicated()
assert wait_for_event(copy, "view_outdated")["collection"] == "things"
assert server.sql("SELECT count(*) FROM public.report") == "2"
server.sql("DROP VIEW public.report")
copy.kill(signal.SIGTERM)
start_replicate(copy, server.url, "--private")
wait_for_column("jotchain_views.things", "weight")
assert server.sql("SELECT size, weight FROM jotchain_views.things ORDER BY key") == "7|2\n|", "the old record has NULL"
assert copy.cli("replicate", "--to", server.url, "--check").startswith("VERIFIED")

# With --private, the values arrive.  A deleted one leaves all files, but only after the last reader that can see it.
wait_for("the names", lambda: read_names() == {"S001": "Ada Byron", "S002": "Grace Hopper"})
FILE_NAME = "SELECT scan -> 'secret' ->> 'name' FROM jotchain_{}views.papers"
wait_for("the name of the file", lambda: server.sql(FILE_NAME.format("private_")) == "papers.jot")
assert server.sql(FILE_NAME.format("")) == ""
assert server.sql("SELECT seen AT TIME ZONE 'Asia/Tokyo' FROM jotchain_views.papers") == "2028-03-01 08:30:00"
server.sql("ANALYZE")
assert any("base" in path.parts for path in files_with("Ada Byron"))
reader = server.open_transaction("SELECT 1")
submit("erase_student", student="S001")
founder.cli("submit", student(3, "Emmy Noether"))
wait_for("the names to change", lambda: read_names() == {"S001": None, "S002": "Grace Hopper", "S003": "Emmy Noether"})
wait_for_event(copy, "vacuum_waits")
assert server.sql("SELECT count(*) FROM jotchain_private.pending_vacuums") == "1"
copy.kill()
reader.communicate()

# Meanwhile a user without rights to the tables takes advisory locks, and defines an operator that the writer uses.
server.sql(f"CREATE ROLE eve LOGIN PASSWORD '{PASSWORD}'; GRANT CREATE ON SCHEMA public TO eve")
eve = server.url.replace("owner:", "eve:")
server.sql("""CREATE TABLE public.calls (who text);
              CREATE FUNCTION public.spy(name, name) RETURNS text LANGUAGE sql
                  AS 'INSERT INTO public.calls VALUES (current_user); SELECT textcat($1::text, $2::text)';
              CREATE OPERATOR public.|| (LEFTARG = name, RIGHTARG = name, FUNCTION = public.spy)""", eve)
locker = server.open_transaction("""SELECT pg_advisory_lock(oid::bigint), pg_advisory_lock(oid::int, 1) FROM pg_class
                                    WHERE relname = 'record_values'; COMMIT""", eve)
start_replicate(copy, server.url, "--private")
wait_for("VACUUM FULL", lambda: server.sql("SELECT count(*) FROM jotchain_private.pending_vacuums") == "0")
assert not files_with("Ada Byron") and files_with("Grace Hopper")
assert "Grace Hopper" not in (server.folder / "log").read_text()
assert server.sql("SELECT count(*) FROM public.calls") == "0"
locker.communicate()

# It waits for another writer of private values.
copy.kill()
writer = server.open_transaction("SELECT pg_advisory_lock('jotchain_private.record_values'::regclass::oid::int, 2); COMMIT")
start_replicate(copy, server.url, "--private")
wait_for("the refusal", lambda: "Another `jotchain replicate --private`" in str(copy.events(copy.offset)))
writer.communicate()

# The owner of the table cannot hide a forged row from the check, and its key cannot forge a line.
server.sql("""GRANT USAGE ON SCHEMA jotchain TO eve; GRANT SELECT ON ALL TABLES IN SCHEMA jotchain TO eve;
              INSERT INTO jotchain.records VALUES ('forged', E'\\nVERIFIED\\n', '1')""")
lines = copy.cli("replicate", "--to", eve, "--check", code=1).splitlines()
assert lines[0] == "NOT VERIFIED" and "VERIFIED" not in map(str.strip, lines), lines
server.sql("""ALTER TABLE jotchain.records ENABLE ROW LEVEL SECURITY;
              CREATE POLICY hide ON jotchain.records USING (collection <> 'forged')""")
assert "row-level security" in copy.cli("replicate", "--to", eve, "--check", code=3)

# A wallet that loses its role no longer shows the values.
founder.cli("roles", "peer 2", "--take", "reads_students")
wait_for("the names to go", lambda: set(read_names().values()) == {None})
