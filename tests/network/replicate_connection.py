"""`jotchain replicate` chooses the primary among several hosts, and both ends give up a connection that loses its
packets."""
import json

from netns import nodes  # noqa: F401 (moves the test into its own namespaces)

# isort: split
from harness import course, create_network, wait_for
from netns.namespaces import run, skip_without

from postgres import PASSWORD, Server, start_replicate, wait_for_event

with skip_without("a second user"):
    standby, primary = (Server(listen_addresses=f"127.0.0.{number}", fsync="off") for number in (2, 3))
standby.kill()
(standby.data / "standby.signal").touch()
standby.start()
assert standby.sql("SELECT pg_is_in_recovery()") == "t"
URL = f"postgresql://owner:{PASSWORD}@127.0.0.2,127.0.0.3/postgres"
founder, copy = create_network("copied", 2, "--interval", 1)
founder.start("--alone")


def count_locks():
    return int(primary.sql("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'"))


def write_and_wait(number):
    founder.cli("submit", "--no-wait", course(number))
    wait_for("the course", lambda: primary.sql(f"SELECT 1 FROM jotchain.records WHERE key = 'C{number:03}'"))


def server_timeouts(url):
    """A trigger shows the settings of the command's session."""
    copy.cli("replicate", "--to", url, "--rewind", 0)
    return json.loads(primary.sql("DELETE FROM public.seen RETURNING settings").splitlines()[-1])


assert "read-only transaction" in copy.cli("replicate", "--to", URL + "?target_session_attrs=any", founder.magnet,
                                           code=3)
start_replicate(copy, URL, "--private", founder.magnet)
wait_for_event(copy, "following")
write_and_wait(1)
assert count_locks() == 1

run("nft -f -", """
    add table ip loss
    add chain ip loss incoming { type filter hook input priority 0; }
    add rule ip loss incoming tcp dport 5432 drop
    add rule ip loss incoming tcp sport 5432 drop\n""")
wait_for("the status to show the loss", lambda: "PostgreSQL is interrupted" in str(copy.status()["advice"]))
wait_for("the server to release the lock", lambda: count_locks() == 0)
run("nft delete table ip loss")
wait_for_event(copy, "replication_resumed")
write_and_wait(2)
copy.kill()

primary.sql("""
    CREATE TABLE public.seen (settings json);
    CREATE FUNCTION public.note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO public.seen SELECT json_object_agg(name, setting) FROM pg_settings WHERE name LIKE 'tcp_%';
        RETURN NULL;
    END $$;
    CREATE TRIGGER note AFTER UPDATE ON jotchain.cursor EXECUTE FUNCTION public.note();
    ALTER ROLE owner SET tcp_keepalives_count = 7""")
assert server_timeouts(URL + "?options=-ctcp_user_timeout%3D60000") == {
    "tcp_keepalives_idle": "10", "tcp_keepalives_interval": "5", "tcp_keepalives_count": "7",
    "tcp_user_timeout": "60000"}
