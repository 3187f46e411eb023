"""Prepares a network and its transactions, which many runs can use."""
import fcntl
import functools
import json
import pathlib
import shutil
import time

from jotchain.wallet import validity

from . import LoadError, show_progress
from .keys import FastWallet, generate_primes
from .nodes import TIMEOUT_SECONDS, open_nodes, wait_until_idle
from .tokens import write_tokens

CONTRACT = pathlib.Path(__file__).with_name("notes.jot")
LIFETIME_SECONDS = 86_400  # the limit of rule 4.03
NETWORK_OPTIONS = "nodes", "wallets", "size", "interval", "difficulty", "protocol_version", "set", "closed"


@functools.cache
def generate_keys(count):
    """The networks of one process share them, because each takes as long as a hundred signatures."""
    return [generate_primes() for _ in range(count)]


class Folder:
    """Owns these files, and holds a lock on them inside a `with` statement.

    load.lock      marks the folder as one of this tool, so that no other files are deleted
    prepared.json  describes the next two, and is written after them
    network/       has the data directories before the first transaction of a run
    tokens.txt     has the transactions
    run/           has the data directories and the logs of the last run
    """

    def __init__(self, path):
        self._path, self._network, self._description = path, path / "network", path / "prepared.json"
        self.tokens = path / "tokens.txt"
        self._lock = None

    def __enter__(self):
        if self._path.is_file():
            raise LoadError(f"{self._path} is a file. Choose a new or empty folder.")
        self._path.mkdir(0o700, parents=True, exist_ok=True)
        if any(self._path.iterdir()) and not (self._path / "load.lock").exists():
            raise LoadError(f"{self._path} contains other files. Choose a new or empty folder.")
        self._lock = open(self._path / "load.lock", "a")
        try:
            fcntl.flock(self._lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise LoadError(f"Another run uses {self._path}. Wait for it, or choose another folder.") from None
        return self

    def __exit__(self, *_):
        self._lock.close()

    def read_options(self):
        """Returns the options with which the folder was prepared."""
        return self._read_description().get("options", {})

    def prepare(self, options):
        """Does nothing if the folder has enough transactions that stay valid during the run."""
        wanted = {name: getattr(options, name) for name in NETWORK_OPTIONS}
        count = options.rate * options.seconds
        old = self._read_description()
        if old and old["expires"] > time.time() + options.seconds + TIMEOUT_SECONDS:
            return self._check_fit(old, wanted, count)
        self._description.unlink(missing_ok=True)
        shutil.rmtree(self._network, ignore_errors=True)
        self._network.mkdir()
        times = validity(LIFETIME_SECONDS)
        self._create(options, times, count)
        self._description.write_text(json.dumps({"options": wanted, "count": count, "expires": times["exp"]}))

    def copy_network(self):
        """Returns a folder with new copies of the data directories.  The ports in peers.json are out of date."""
        shutil.rmtree(self._path / "run", ignore_errors=True)
        return shutil.copytree(self._network, self._path / "run", ignore=shutil.ignore_patterns("peers.json", "*.token"))

    def _check_fit(self, prepared, wanted, count):
        for name, value in prepared["options"].items():
            if value != wanted[name]:
                raise LoadError(f"{self._path} was prepared with --{name} {value}. Delete it, or choose another folder.")
        if prepared["count"] < count:
            raise LoadError(f"{self._path} has at most {prepared['count']:,} transactions, but this run needs {count:,}. "
                            "Lower --rate or --seconds, or delete the folder and prepare it for the largest run.")

    def _read_description(self):
        return json.loads(self._description.read_text()) if self._description.exists() else {}

    def _create(self, options, times, count):
        show_progress(f"Creating a network with {options.nodes} nodes and {options.wallets} wallets.")
        keys = generate_keys(options.wallets)
        with open_nodes(options.program, self._network, options.nodes) as nodes:
            founder = nodes[0]
            changes = [f"--set={name}={value}" for name, value in options.set.items()]
            choices = {"interval": options.interval, "difficulty": options.difficulty,
                       "protocol-version": options.protocol_version}
            founder.run_command("network", "create", "--name", "load", "--template", "none", "--single-admin", *changes,
                                *(f"--{name}={value}" for name, value in choices.items() if value),
                                *(["--earlier"] if options.protocol_version else []),
                                "--closed" if options.closed else "--open", *self._create_wallets(nodes, keys))
            founder.start("node", "--mine", "--read-model", "off")
            for node in nodes[1:]:
                node.start("join", founder.ready["magnet"], "--vote", "--read-model", "off")
            founder.run_command("contract", "register", CONTRACT)
            write_tokens(self.tokens, keys, times | {"aud": founder.ready["network"]}, options.size, count)
            wait_until_idle(nodes)

    def _create_wallets(self, nodes, keys):
        """Returns the arguments that register them."""
        for node in nodes:
            node.run_command("wallet", "new", "--name", node.name, "--token", f"{node.home}.token",
                             "--no-recovery-sheet")
        arguments = [f"--wallet={node.home}.token=miner,witness" for node in nodes[1:]]
        for number, primes in enumerate(keys):
            path = self._network / f"writer{number}.token"
            path.write_text(FastWallet(primes).registration_request(path.stem))
            arguments.append(f"--wallet={path}=writer")
        return arguments
