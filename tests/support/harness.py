"""Starts real nodes for functional tests, each with its own data directory and free ports."""
import atexit
import base64
import contextlib
import ctypes
import functools
import hashlib
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
from collections.abc import Callable

CLONE_NEWNET = 0x40000000
KEY_SHIMS = "quick_pbkdf2", "kept_rsa_keys"
UNIVERSITY = "--earlier", "--open", "--template", "university"  # for a test that runs `network create` itself
QUICK_DEMO = ("demo", "--difficulty", "1000000")  # readme_commands.py runs the demo with the default difficulty
JOTCHAIN = sys.argv[1]
TESTS = pathlib.Path(__file__).resolve().parents[1]
SCRIPT = pathlib.Path(sys.argv[0]).resolve()
MEASURES_TIMES = not SCRIPT.is_relative_to(TESTS) or SCRIPT == TESTS / "pentest/main.py"
# Some tests build tokens and chains with it.  It comes before the system's packages, where Docker has a module `compose`.
sys.path.insert(sys.path.index(os.path.dirname(os.__file__)) + 1, str(TESTS / "second_client"))
CLIENTS = TESTS.parent / "clients"
sys.path.insert(0, str(CLIENTS / "python"))
FOLDER = pathlib.Path(tempfile.mkdtemp(prefix="jotchain_test_"))
atexit.register(shutil.rmtree, FOLDER, ignore_errors=True)
SHEETS = pathlib.Path(tempfile.mkdtemp(prefix="jotchain_sheets_"))  # apart, because tests search FOLDER for secrets
atexit.register(shutil.rmtree, SHEETS, ignore_errors=True)
CACHE = TESTS.parent / "build/test_cache"  # what one test computes for all others
ENV = {name: value for name, value in os.environ.items() if not name.startswith("JOTCHAIN_")}
ENV |= {"JOTCHAIN_PASSPHRASE": "a passphrase for tests", "HOME": str(FOLDER), "XDG_CONFIG_HOME": f"{FOLDER}/.config"}


def name_sheet(arguments):
    """Without a terminal, a command that sets a passphrase needs a file for the recovery sheet.  Returns that option,
    unless the arguments say what happens to the sheet, or the key is in an HSM."""
    words = [*map(str, arguments)]
    makes_sheet = words[:1] == ["setup"] or words[:1] == ["wallet"] and (
        words[1:2] in (["new"], ["import"], ["passwd"], ["recover"]) or "--install" in words)
    if not makes_sheet or any("recovery-sheet" in word or word.startswith("pkcs11:") for word in words):
        return []
    return ["--recovery-sheet", str(SHEETS / uuid.uuid4().hex)]


def jotchain(*arguments, code=0, timeout=120, env=None):
    """Runs a command and returns its stdout.  If `code` is not 0, it returns stderr, or stdout if stderr
    is empty."""
    result = subprocess.run([JOTCHAIN, *map(str, arguments), *name_sheet(arguments)], env=env or ENV,
                            timeout=timeout, capture_output=True, text=True)
    assert result.returncode == code, f"{arguments}: exit {result.returncode}, not {code}\n" \
                                    f"{result.stdout}{result.stderr}"
    return (result.stdout if code == 0 else result.stderr or result.stdout).strip()


def use_private_network():
    """For tests whose nodes use the default ports: moves the test into its own network namespace.  That needs root.
    For other users, tests/CMakeLists.txt runs these tests one after the other."""
    if ctypes.CDLL(None).unshare(CLONE_NEWNET) == 0:
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True, timeout=20)


def wait_for(what, condition, seconds=30):
    """Calls `condition` until its result is true, and returns that result.  `seconds` is the longest time
    that an idle machine needs.  The time limit is ten times as long, so that tests also pass on a busy one."""
    seconds *= 10
    begun = time.monotonic()
    while True:
        if value := condition():
            return value
        waited = time.monotonic() - begun
        assert waited < seconds, f"waited {seconds} s without success for {what}"
        time.sleep(0.05 if MEASURES_TIMES or waited < 2 else 0.2)  # asking often takes processor time from other tests


@functools.cache
def api_description():
    from openapi import ApiDescription  # benchmarks run without python3-jsonschema
    return ApiDescription(json.loads(jotchain("openapi")))


def check_event(name, data):
    """Fails unless the OpenAPI document allows this server-sent event."""
    if not MEASURES_TIMES:
        api_description().check_event(name, data)


def check_answer(method, url, response, body):
    """Fails unless the OpenAPI document allows this answer.  Scripts that measure times skip this."""
    if not MEASURES_TIMES:
        api_description().check_answer(method, url, response.status, response.headers["Content-Type"], body)


def fetch(url, body=None, headers=None, retries=100, method=None):
    """Returns status and body of the response, even for errors.  Sets the content type that a node requires.
    Repeats a GET request that gets 503 with Retry-After."""
    if body is not None and not headers:
        headers = {"Content-Type": f"application/{'jwt' if url.endswith('/tokens') else 'json'}"}
    request = urllib.request.Request(url, data=body, headers=headers or {}, method=method)
    try:
        response = urllib.request.urlopen(request, timeout=40)
    except urllib.error.HTTPError as error:
        response = error
    with response:
        answer = response.read()
    check_answer(request.get_method(), url, response, answer)
    if body is None and response.status == 503 and "Retry-After" in response.headers and retries:
        time.sleep(int(response.headers["Retry-After"]))
        return fetch(url, body, headers, retries - 1, method)
    return response.status, answer


def claims_of(token):
    """Returns the payload of a token.  Does not verify the signature."""
    return json.loads(base64.urlsafe_b64decode(token.split(".")[1] + "=="))


def read_events(log, offset=0):
    """Returns the events in the log of a node, from this byte on.  Ignores a line that is not complete yet."""
    lines = pathlib.Path(log).read_bytes()[offset:].split(b"\n")[:-1]
    return [json.loads(line) for line in lines if line.startswith(b"{")]


def read_files(folder):
    """Returns the content of each file by its path.  Running nodes may rename and delete files meanwhile."""
    contents = {}
    for path in (pathlib.Path(parent, name) for parent, _, names in os.walk(folder) for name in names):
        with contextlib.suppress(FileNotFoundError):
            if path.is_file():
                contents[path] = path.read_bytes()
    return contents


def is_running(pid):
    """Returns False for a zombie, too."""
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except (FileNotFoundError, ProcessLookupError):  # the latter if it ends after the file was opened
        return False


def fetch_torrent(url):
    """Returns a torrent file from a node, which may need two seconds until it serves a new one."""
    def served():
        status, torrent = fetch(url)
        return torrent if status == 200 else None
    return wait_for(f"{url} to be served", served)


def download_with_aria2(url, folder):
    """Downloads the file of a node's torrent.  Returns the output, for error messages."""
    fetch_torrent(url)
    return run_aria2(url, folder)


def run_aria2(torrent, folder):
    result = subprocess.run(
        ["aria2c", "-d", str(folder), "--seed-time=0", "--enable-dht=false", "--bt-enable-lpd=false",
         "--file-allocation=none", "--summary-interval=0", "--bt-tracker-timeout=5",
         "--bt-stop-timeout=60", torrent], timeout=120, capture_output=True, text=True)
    return result.stdout + result.stderr


def compute_once(inputs: object, compute: Callable[[], bytes]) -> bytes:
    """Returns the result that any test has computed for these inputs."""
    kept = CACHE / hashlib.sha256(repr(inputs).encode()).hexdigest()
    with contextlib.suppress(OSError):
        return kept.read_bytes()
    result = compute()
    with contextlib.suppress(OSError):  # another user may own the folder
        CACHE.mkdir(parents=True, exist_ok=True)
        unfinished = kept.with_suffix(f".{FOLDER.name}")
        unfinished.write_bytes(result)
        unfinished.rename(kept)
    return result


@functools.cache
def build_library(name):
    """Compiles shims/NAME.c for LD_PRELOAD, and returns the path of the library."""
    source, library = TESTS / f"support/shims/{name}.c", FOLDER / f"{name}.so"

    def compile_source():
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, source], check=True)
        return library.read_bytes()

    library.write_bytes(compute_once((source.read_text(), os.confstr("CS_GNU_LIBC_VERSION")), compile_source))
    return str(library)


def preloading(*names):
    """Returns the environment variable that adds these shims to a process."""
    return {"LD_PRELOAD": " ".join([*map(build_library, names), ENV.get("LD_PRELOAD", "")]).strip()}


def cache_passphrase_keys():
    """Makes all keys of key files the real ones, each derived only once.  A test needs this if the program shares key
    files with JavaScript or with an earlier release."""
    ENV.update(LD_PRELOAD=" ".join(map(build_library, KEY_SHIMS)), PBKDF2_CACHE=str(CACHE))


def derive_real_key(*arguments):
    return compute_once(arguments, lambda: pbkdf2_hmac(*arguments))


def derive_key_as_the_shim(digest, passphrase, salt, iterations, size):
    return derive_real_key(digest, passphrase, salt, iterations if "PBKDF2_CACHE" in ENV else 2, size)


def is_script_in(*folders):
    return any(SCRIPT.is_relative_to(TESTS / folder) for folder in folders)


# Only benchmarks and the test of the formats of key files spend half a second whenever they make or open a wallet.
pbkdf2_hmac = hashlib.pbkdf2_hmac
if not MEASURES_TIMES and not is_script_in("foreign/wallet_formats.py"):
    ENV |= preloading(*KEY_SHIMS) | {"KEPT_RSA_KEYS": str(CACHE), "USED_RSA_KEYS": str(FOLDER / "used_rsa_keys")}
    hashlib.pbkdf2_hmac = derive_key_as_the_shim
    if is_script_in("functional/clients", "foreign", "released", "long", "support/releases"):
        cache_passphrase_keys()


def clock_ahead(seconds):
    """Environment variables that set the clock of a process ahead."""
    return {**ENV, **preloading("skip_time"), "CLOCK_AHEAD": str(seconds)}


NODES = []  # node_fixtures.py removes those of a case when it ends


class Node:
    """A node, with its process and its data directory (`home`)."""

    def __init__(self, name):
        self.name = name
        self.home = FOLDER / name
        self.process = None
        self.launch_offset = 0  # in the log
        self.port = None
        self.reservation = None
        self.env = ENV  # for the node, and for commands that use its data directory
        atexit.register(self.kill)
        NODES.append(self)

    def create_network(self, name="test", *options, key=None, founder=None, template="university", closed=False,
                       organisation=None, protocol=None, difficulty=256, key_bits=None):
        """Creates a network in this data directory, and returns the node, which is not started yet.  The node imports
        the `key` with this name from tests/keys, or keeps its wallet, or gets a new one.  `organisation` is ID=NAME,
        and the founder becomes its manager.  Further `options` are those of `network create`.  Unlike a user, a test
        can get the retired template, which is quick to compile, and an old protocol version."""
        if key:
            self.cli("wallet", "import", TESTS / f"keys/{key}.pem")
        elif not (self.home / "wallet.jwe").exists():
            self.cli("wallet", "new", "--name", self.name)
        values = {"--name": name, "--founder": founder, "--template": template, "--organisation": organisation,
                  "--protocol-version": protocol, "--difficulty": difficulty,
                  "--set": key_bits and f"key_bits_max={key_bits}"}
        is_earlier = template == "university" or protocol or "--protocol-version" in options
        self.cli("network", "create", "--single-admin", *([] if closed or "--closed" in options else ["--open"]),
                 *(["--closed"] if closed else []), *(["--earlier"] if is_earlier else []),
                 *(word for pair in values.items() if pair[1] is not None for word in pair), *options)
        return self

    def start(self, *arguments, **options):
        return self.launch(*arguments, **options).wait_until_ready()

    def launch(self, *arguments, link=None, port=-1, mine=True, environment=None):
        """Starts the process, and does not wait for it."""
        subcommand = ["join", link] if link else ["node"]
        self.log = open(FOLDER / f"{self.name.replace('/', '_')}.log", "a")
        command = [JOTCHAIN, *subcommand, "--home", str(self.home), "--port", str(port), "--json",
                   *(["--mine"] if mine else []), *map(str, arguments)]
        self.launch_offset = self.log.tell()
        self.process = subprocess.Popen(command, env={**self.env, **(environment or {})},
                                        stdout=self.log, stderr=self.log)
        return self

    def wait_until_ready(self):
        ready = wait_for(f"{self.home.name} to be ready", lambda: self.event("ready", self.launch_offset), 60)
        self.reservation = None
        self.port, self.api = ready["swarm"], f"http://127.0.0.1:{ready['api']}"
        self.magnet, self.network = ready["magnet"], ready["network"]
        return self

    def with_wallet_of(self, other):
        """If both nodes prove this wallet and meet, they stop mining and voting (second_copy.py)."""
        self.home.mkdir(0o700, exist_ok=True)
        shutil.copy(other.home / "wallet.jwe", self.home)
        return self

    def new_wallet(self, roles):
        """Creates a wallet.  Returns the options with which `network create` registers it."""
        token = FOLDER / f"{self.name}.token"
        self.cli("wallet", "new", "--token", token, "--name", self.name)
        return "--wallet", f"{token}={roles}"

    def events(self, offset=0):
        return read_events(self.log.name, offset)

    def event(self, name, offset=0):
        """Returns the first event with this name in the log, or None.  Fails if the node has ended without it."""
        has_ended = self.process.poll() is not None  # checked first, so that no last event is missed
        event = next((e for e in self.events(offset) if e["event"] == name), None)
        assert event or not has_ended, pathlib.Path(self.log.name).read_bytes()[offset:].decode()
        return event

    def api_key(self):
        """Returns the operator's credential, which changes at each start."""
        return (self.home / "api.key").read_text().strip()

    def is_closed(self):
        """Returns True if the data directory belongs to a closed network."""
        genesis = self.home / "registration_blocks.txt"
        try:
            with genesis.open() as file:
                return "closed" in claims_of(file.readline())["network"]
        except (OSError, ValueError, LookupError):  # some tests damage the file
            return False

    def get(self, path, signed_in=False):
        """In a closed network, the request always has the operator's credential."""
        headers = {"Authorization": f"Bearer {self.api_key()}"} if signed_in or self.is_closed() else None
        status, body = fetch(self.api + path, headers=headers)
        assert status == 200, (path, status, body)
        return json.loads(body)

    def records(self, collection):
        """Returns all records of a collection by key, as they are in the ledger."""
        records, after = {}, ""
        while True:
            page = self.get(f"/v1/records/{collection}?limit=1000{after}")
            records |= {record["key"]: record["value"] for record in page["records"]}
            if "next" not in page:
                return records
            after = "&after=" + urllib.parse.quote(page["next"], safe="")

    def head(self):
        """Returns the id, the height and the root hashes of the last block."""
        status = self.status()
        return {name: status[name] for name in ("head", "height", "ledger_root", "state_root")}

    def status(self):
        return self.get("/v1/status")

    def kill(self, signal_number=signal.SIGKILL):
        if self.process and self.process.poll() is None:
            self.process.send_signal(signal.SIGCONT)
            self.process.send_signal(signal_number)
            self.process.wait(20)
        self.reserve_port()

    def reserve_port(self):
        """Prevents that another program gets the port before this node starts again.  The node can still use it,
        because the socket does not listen, and both set SO_REUSEADDR."""
        if self.port and not self.reservation:
            self.reservation = socket.socket()
            self.reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            self.reservation.bind(("127.0.0.1", self.port))

    def cli(self, *arguments, code=0):
        return jotchain(*arguments, "--home", self.home, code=code, env=self.env)


def print_last_lines():
    for log in sorted(FOLDER.glob("*.log")):
        print(f"--- {log.name}", *(line[:300] for line in log.read_text(errors="replace").splitlines()[-15:]), sep="\n")


def print_logs(*error):
    """Ends a failed test with the last lines that each node has logged."""
    print_last_lines()
    sys.stdout.flush()
    sys.__excepthook__(*error)


sys.excepthook = print_logs


def create_network(name="test", count=1, *options, founder="founder", **settings):
    """Returns the new nodes "peer 1", "peer 2" and so on, which are not started yet.  The first one has called
    `Node.create_network`.  The wallets of the others have the roles miner and registrar."""
    nodes = [Node(f"peer{i + 1}") for i in range(count)]
    wallets = []
    for i, node in enumerate(nodes):
        token = FOLDER / f"peer{i + 1}.token"
        node.cli("wallet", "new", "--token", token, "--name", f"peer {i + 1}")
        if i:
            wallets += ["--wallet", f"{token}=miner,registrar"]
    nodes[0].create_network(name, *wallets, *options, founder=founder, **settings)
    return nodes


def start_dev(*options: object, env: dict[str, str] = ENV) -> subprocess.Popen[bytes]:
    """Runs `jotchain dev`, and waits until its network is ready."""
    dev = subprocess.Popen([JOTCHAIN, "dev", "--json", *map(str, options)], env=env, stdout=subprocess.PIPE)
    atexit.register(dev.kill)  # its node ends with it
    assert any(json.loads(line)["event"] == "ready" for line in dev.stdout)
    return dev


def course(number):
    """Returns an action that adds a course, as JSON.  It has no private values, so any node accepts it."""
    return json.dumps({"action": "add_course",
                       "course": {"id": f"C{number:03}", "name": "Ledgers", "department": "CS"}})


def wait_for_peers(*nodes):
    """Waits until each of the nodes is connected to another one."""
    wait_for("the nodes to be connected", lambda: all(node.status()["ready_peers"] for node in nodes))


def wait_for_same_head(nodes, seconds=30):
    """Waits until all nodes have the same head, checks that their root hashes are equal, and returns `head()`."""
    def states_at_same_head():
        states = [node.head() for node in nodes]
        return states if len({s["head"] for s in states}) == 1 else None
    states = wait_for("all nodes to have the same head", states_at_same_head, seconds)
    assert len({s["state_root"] for s in states}) == 1, states
    assert len({s["ledger_root"] for s in states}) == 1, states
    return states[0]


def wait_until_idle(nodes, seconds=90):
    """Waits until no transaction is pending and every checkpoint is final, so that the nodes stop mining."""
    def are_idle():
        states = [node.get("/v1/status") for node in nodes]
        busy = any(s["finality"]["in_progress"] or s["pending"] for s in states)
        return not busy and len({s["head"] for s in states}) == 1
    wait_for("all nodes to be idle", are_idle, seconds)
    return wait_for_same_head(nodes)


def student(number, name="John Doe", department="CS"):
    """Returns an action that registers a student, as JSON.  The name is private."""
    return json.dumps({"action": "register_student",
                       "student": {"id": f"S{number:03}", "name": name, "department": department}})
