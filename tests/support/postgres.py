"""Starts Debian's PostgreSQL in a temporary directory, on a Unix socket, and `jotchain replicate`."""
import atexit
import json
import os
import pathlib
import pwd
import shutil
import signal
import subprocess
import tempfile

import harness
from harness import ENV, FOLDER, Node, is_running, wait_for

BIN = max(pathlib.Path("/usr/lib/postgresql").glob("*/bin/initdb")).parent
SERVER_ENV = {name: value for name, value in ENV.items() if not name.startswith("PG")} | {"LC_ALL": "C.UTF-8"}
PASSWORD = "s3cret-of-the-database"
# PostgreSQL refuses to run as root.
NOBODY = pwd.getpwnam("nobody")
AS_OWNER = {"user": NOBODY.pw_uid, "group": NOBODY.pw_gid, "extra_groups": []} if os.geteuid() == 0 else {}


def make_folder():
    """Returns a temporary directory that belongs to the user of the server."""
    folder = pathlib.Path(tempfile.mkdtemp(prefix="jotchain_pg_"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    if AS_OWNER:
        os.chown(folder, NOBODY.pw_uid, NOBODY.pw_gid)
    return folder


class Server:
    def __init__(self, **settings: object) -> None:
        self.folder = make_folder()
        self.data, self.settings, self.process = self.folder / "data", settings, None
        self.url = self.url_of("postgres")
        (self.folder / "password").write_text(PASSWORD)
        (self.folder / "password").chmod(0o644)
        subprocess.run([BIN / "initdb", "--no-sync", "--auth=scram-sha-256", "--pwfile=password", "-U", "owner", self.data],
                       cwd=self.folder, env=SERVER_ENV, stdout=subprocess.DEVNULL, check=True, **AS_OWNER)
        atexit.register(self.kill)
        self.start()

    def url_of(self, database):
        return f"postgresql://owner:{PASSWORD}@/{database}?host={self.folder}"

    def start(self):
        settings = {"listen_addresses": "", "unix_socket_directories": self.folder,
                    "dynamic_shared_memory_type": "mmap", **self.settings}
        with open(self.folder / "log", "a") as log:
            self.process = subprocess.Popen(
                [BIN / "postgres", "-D", self.data, *(f"--{name}={value}" for name, value in settings.items())],
                cwd=self.folder, env=SERVER_ENV, stdout=log, stderr=log, **AS_OWNER)

        def is_ready():
            assert self.process.poll() is None, (self.folder / "log").read_text()
            return subprocess.run([BIN / "pg_isready", "-q", "-d", self.url], env=SERVER_ENV).returncode == 0
        wait_for("PostgreSQL to start", is_ready)

    def kill(self) -> None:
        """Sends SIGKILL to all processes of the server."""
        if not self.process or self.process.poll() is not None:
            return
        pid = self.process.pid
        self.process.send_signal(signal.SIGSTOP)  # so that it starts no further process
        children = [int(child) for child in subprocess.run(["pgrep", "-P", str(pid)], capture_output=True).stdout.split()]
        for process in (*children, pid):
            os.kill(process, signal.SIGKILL)
        self.process.wait()
        wait_for("the processes of PostgreSQL to end", lambda: not any(map(is_running, children)))
        # The System V segment of a killed server would stay until the machine restarts.
        segment = (self.data / "postmaster.pid").read_text().splitlines()[6].split()[1]
        subprocess.run(["ipcrm", "-m", segment], capture_output=True)

    def psql(self, *arguments, url=None):
        return [BIN / "psql", "-XqAt", "-v", "ON_ERROR_STOP=1", url or self.url, *arguments]

    def sql(self, statements: str, url: str | None = None) -> str:
        result = subprocess.run(self.psql(url=url), input=statements, env=SERVER_ENV, capture_output=True, text=True)
        assert result.returncode == 0, (statements, result.stderr)
        return result.stdout.strip()

    def rows(self, query):
        """Returns the rows as dictionaries."""
        return json.loads(self.sql(f"SELECT coalesce(json_agg(rows), '[]') FROM ({query}) AS rows"))

    def height(self):
        return int(self.sql("SELECT height FROM jotchain.cursor"))

    def open_transaction(self, statement, url=None):
        """Returns a psql that has run the statement.  The transaction ends with `communicate()`."""
        process = subprocess.Popen(self.psql(url=url), env=SERVER_ENV, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                   stderr=subprocess.DEVNULL, text=True)
        print(f"BEGIN ISOLATION LEVEL REPEATABLE READ; {statement};\n\\echo done", file=process.stdin, flush=True)
        assert "done\n" in iter(process.stdout.readline, ""), statement
        return process


def start_replicate(node: Node, url, *arguments):
    """Runs `jotchain replicate` in the data directory of the node."""
    node.log = open(FOLDER / f"{node.name}.log", "a")
    node.offset = node.log.tell()
    node.process = subprocess.Popen([harness.JOTCHAIN, "replicate", "--to", url, "--home", node.home, "--port", "-1", "--json",
                                     *map(str, arguments)], env=node.env, stdout=node.log, stderr=node.log)
    node.api = f"http://127.0.0.1:{wait_for_event(node, 'ready')['api']}"
    return node


def wait_for_event(node, name):
    """Returns the first event with this name since `start_replicate`."""
    return wait_for(f"the event {name}", lambda: node.event(name, node.offset), 60)
