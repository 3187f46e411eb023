"""After `jotchain wallet unlock`, commands sign without the passphrase, until the agent ends."""
# Threat: unlocked-wallet
import concurrent.futures
import contextlib
import fcntl
import hashlib
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
from collections.abc import Iterator

from cases import run_tests
from harness import ENV, FOLDER, JOTCHAIN, TESTS, Node, course, is_running, jotchain, preloading, student, wait_for
from keyfiles import write_line
from softhsm import PIN, insert_token, remove_token, uri

NO_PASSPHRASE = {name: value for name, value in ENV.items() if name != "JOTCHAIN_PASSPHRASE"}
NOBODY = 65534


def run(node: Node, *arguments: object, code: int = 0) -> str:
    """Runs a command that has neither a passphrase nor a terminal."""
    result = subprocess.run([JOTCHAIN, *map(str, arguments), "--home", node.home], env=NO_PASSPHRASE, timeout=120,
                            capture_output=True, text=True, start_new_session=True)
    assert result.returncode == code, (arguments, result)
    return result.stdout if code == 0 else result.stderr


def assert_asks(node: Node, *arguments: object) -> None:
    assert "no terminal to ask for the passphrase" in run(node, *arguments, code=3)


def new_wallet(name: str, key: str = "alice") -> Node:
    node = Node(name)
    node.cli("wallet", "import", TESTS / f"keys/{key}.pem")
    return node


def unlock(node: Node, *options: object) -> int:
    """Returns the id of the agent's process.  It ends when the folder of the test is deleted."""
    return json.loads(node.cli("wallet", "unlock", "--json", *options))["pid"]


def list_unlocked(node: Node) -> list[str]:
    return [entry["wallet"] for entry in json.loads(run(node, "wallet", "status", "--json"))["unlocked"]]


def wait_for_end(pid: int) -> None:
    wait_for("the agent to end", lambda: not is_running(pid))


def test_commands_sign_but_changes_of_keys_ask() -> None:
    office = Node("office").create_network(key="founder").start("--alone")
    assert_asks(office, "submit", course(1))
    assert "is unlocked for" in office.cli("wallet", "unlock", "--for", "2h")
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda number: run(office, "submit", "--final", student(number)), range(4)))
    assert len(office.records("students")) == 4
    run(office, "login")
    run(office, "proof", "students/S001", "-o", FOLDER / "student.proof")
    run(office, "wallet", "token", "--name", "Office", "--network", office.network, "--organisation", "alpha")

    wallet = json.loads(run(office, "wallet", "show", "--json"))["id"]
    new = new_wallet("new")
    offer = ("wallet", "token", "--name", "founder", "--network", office.network, "--new-key-of", wallet)
    unlock(new)
    assert_asks(new, *offer)
    set_key = json.dumps({"action": "set_key", "wallet": wallet, "token": new.cli(*offer)})
    assert "does not sign the replacement of a key" in run(office, "submit", set_key, code=3)
    assert_asks(office, "wallet", "set-key", new.home / "wallet.jwe")
    assert_asks(office, "wallet", "export", FOLDER / "key.pem", "--unencrypted")
    assert_asks(office, "wallet", "passwd")
    assert_asks(office, "wallet", "unlock")
    assert_asks(new, "network", "create", "--name", "other", "--template", "none", "--single-admin")
    office.cli("backup", FOLDER / "backup")
    office.cli("submit", set_key)  # with the passphrase


def test_approval_of_a_new_key_asks() -> None:
    first, second, clerk = Node("first"), Node("second"), Node("clerk")
    first.create_network("two admins", *second.new_wallet("admin"), *clerk.new_wallet("registrar"), key="founder")
    first.start("--alone")
    unlock(second)
    new_key = new_wallet("clerk's new key").home / "wallet.jwe"
    change = json.loads(first.cli("wallet", "set-key", new_key, "--of", "clerk", "--json"))["id"]
    assert_asks(second, "approve", change, "--node", first.api)
    change = json.loads(first.cli("network", "params", "--set", "tx_gas_max=900000", "--json"))["id"]
    assert "The change was applied" in run(second, "approve", change, "--node", first.api)


def test_lock_ends_one_agent_or_all() -> None:
    node = new_wallet("long " + "path" * 50)
    for name in "b", "c":
        node.cli("wallet", "import", TESTS / "keys/bob.pem", "--wallet", name)
    agents = [unlock(node, "--wallet", name) for name in ("wallet", "b", "c")]
    assert list_unlocked(node) == ["b", "c", "wallet"]
    assert "b.jwe" in run(node, "wallet", "lock", "--wallet", "b")
    assert list_unlocked(node) == ["c", "wallet"]
    assert json.loads(run(node, "wallet", "lock", "--json")) == {"locked": ["c", "wallet"]}
    assert_asks(node, "wallet", "show")
    assert "Nothing was unlocked" in run(node, "wallet", "lock")
    for pid in agents:
        wait_for_end(pid)


def test_mistakes_unlock_nothing() -> None:
    node = new_wallet("mistakes")
    for time in "15", "0s", "-1m", "25h", "1.5h", "1h30m", "h", "99999999999999999999s":
        assert "from 1s to 24h" in node.cli("wallet", "unlock", f"--for={time}", code=2)
    node.cli("wallet", "unlock", "--passphrase-file", write_line("wrong", "wrong"), code=1)
    assert "There is no wallet" in node.cli("wallet", "unlock", "--wallet", "other", code=2)
    assert "There is no wallet" in node.cli("wallet", "lock", "--wallet", "other", code=2)
    assert "does not exist" in jotchain("wallet", "lock", "--home", FOLDER / "missing", code=2)
    assert list_unlocked(node) == []


def test_time_counts_while_the_machine_is_suspended() -> None:
    node, suspended = new_wallet("laptop"), FOLDER / "suspended"
    node.env = {**ENV, **preloading("skip_time"), "SUSPENDED_SECONDS": str(suspended)}
    pid = unlock(node, "--for", "2h")
    suspended.write_bytes(bytes(3600))
    assert json.loads(run(node, "wallet", "status", "--json"))["unlocked"][0]["seconds"] <= 3600
    suspended.write_bytes(bytes(7200))
    assert_asks(node, "wallet", "show")
    wait_for_end(pid)


def test_socket_of_a_killed_agent_does_no_harm() -> None:
    node = new_wallet("crashed")
    os.kill(pid := unlock(node), signal.SIGKILL)
    wait_for_end(pid)
    assert list(node.home.glob("*.agent")) and list_unlocked(node) == []
    node.cli("wallet", "show")
    pid = unlock(node)
    run(node, "wallet", "show")
    os.kill(pid, signal.SIGTERM)
    wait_for_end(pid)
    assert not list(node.home.glob("*agent*"))


def test_another_wallet_file_or_passphrase_locks() -> None:
    node, other = new_wallet("replaced"), new_wallet("other", "bob")
    unlock(node)
    shutil.copy(other.home / "wallet.jwe", node.home)
    assert_asks(node, "wallet", "show")
    pid = unlock(node)
    assert run(node, "wallet", "show").strip() == other.cli("wallet", "show")
    node.cli("wallet", "passwd", "--new-passphrase-file", write_line("changed", "another passphrase"))
    wait_for_end(pid)


def test_agent_keeps_no_lock_of_the_script() -> None:
    node = new_wallet("script")
    with open(FOLDER / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        subprocess.check_output([JOTCHAIN, "wallet", "unlock", "--home", node.home], env=ENV, pass_fds=[lock.fileno()])
    with open(FOLDER / "lock") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    assert list_unlocked(node) == ["wallet"]


def test_agent_keeps_the_session_with_an_hsm() -> None:
    node, pin = Node("hsm"), write_line("own_pin", PIN)
    node.env = {**ENV, "JOTCHAIN_PIN_FILE": str(pin)}
    node.cli("wallet", "new", "--name", "Office", "--hsm", uri("wallet", pin_file=None))
    assert "No PIN was entered" in run(node, "wallet", "token", code=1)
    unlock(node)
    run(node, "wallet", "token")
    remove_token()
    assert 'The token "office"' in run(node, "wallet", "token", code=3)
    insert_token()
    run(node, "wallet", "token")


@contextlib.contextmanager
def as_user(uid: int) -> Iterator[None]:
    os.seteuid(uid)
    try:
        yield
    finally:
        os.seteuid(0)


def check_both_ends_refuse_another_user() -> None:
    node = new_wallet("shared")
    unlock(node)
    path = node.home / "wallet.0.agent"
    assert path.stat().st_mode & 0o777 == 0o600
    request = hashlib.sha256((node.home / "wallet.jwe").read_bytes()).digest()
    node.home.chmod(0o777)
    path.chmod(0o666)

    def ask(uid: int) -> bytes:
        with as_user(uid), socket.socket(socket.AF_UNIX) as connection:
            connection.connect(str(path))
            with contextlib.suppress(ConnectionError):
                connection.sendall(request)
                connection.shutdown(socket.SHUT_WR)
                return connection.recv(8192)
        return b""

    assert b"jwk" in ask(0) and ask(NOBODY) == b""
    path.unlink()
    with socket.socket(socket.AF_UNIX) as listener:
        with as_user(NOBODY):
            listener.bind(str(path))
            listener.listen()
        assert_asks(node, "wallet", "show")
        with listener.accept()[0] as connection:
            assert connection.recv(100) == b""


def check_agent_of_an_ordinary_user_hides_its_memory() -> None:
    node = new_wallet("ordinary")
    for path in node.home, *node.home.iterdir():
        os.chown(path, NOBODY, NOBODY)
    program = shutil.copy(JOTCHAIN, FOLDER)

    def run_as_nobody(env: dict[str, str], *arguments: str) -> bytes:
        return subprocess.check_output([program, "wallet", *arguments, "--json", "--home", node.home], env=env,
                                       user=NOBODY, group=NOBODY, start_new_session=True)

    process = pathlib.Path("/proc", str(json.loads(run_as_nobody(ENV, "unlock"))["pid"]))
    run_as_nobody(NO_PASSPHRASE, "token", "--name", "Nobody")
    assert list_unlocked(node) == [], "the wallet is not unlocked for root"
    assert (process / "mem").stat().st_uid == 0, "the kernel does this if a process cannot be traced"
    assert "Max core file size 0 0" in " ".join((process / "limits").read_text().split())
    with contextlib.suppress(PermissionError):  # root of a container may not read it
        assert ENV["JOTCHAIN_PASSPHRASE"].encode() not in (process / "environ").read_bytes()


if os.geteuid() == 0:  # only root can act as another user
    FOLDER.chmod(0o711)
    test_both_ends_refuse_another_user = check_both_ends_refuse_another_user
    test_agent_of_an_ordinary_user_hides_its_memory = check_agent_of_an_ordinary_user_hides_its_memory
run_tests()
