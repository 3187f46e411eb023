"""Settings come from the file, the environment and flags, in this order.  Mistakes are reported with their place.
The example file and the running node agree with `jotchain config check`."""
import json
import re
import socket
import subprocess
import tomllib

from harness import ENV, FOLDER, JOTCHAIN, create_network, jotchain, wait_for

HOME = FOLDER / "home"
HOME.mkdir()
FILE = HOME / "jotchain.toml"


def check(*arguments, code=0, **variables):
    return jotchain("config", "check", "--home", HOME, *arguments, code=code, env=ENV | variables)


def settings(*arguments, **variables):
    """Returns {key: (value, origin)}."""
    found = json.loads(check("--json", *arguments, **variables))["settings"]
    return {key: (setting["value"], setting["origin"]) for key, setting in found.items()}


def values(found):
    return {key: value for key, (value, _) in found.items()}


# The example contains each setting with its default, and with what a wrong value does.
defaults = settings()
assert {origin for _, origin in defaults.values()} == {"default"} and "No configuration file" in check()
example = jotchain("config", "example")
FILE.write_text(example)
assert settings() == defaults
FILE.write_text(re.sub(r"^#(?=[a-z])", "", example, flags=re.M))
assert tomllib.loads(FILE.read_text()) == values(defaults) == values(settings())
assert all(origin.startswith(f"{FILE}:") for _, origin in settings().values())
for key, (value, _) in defaults.items():
    [comment] = [part for part in example.split("\n\n") if f"\n#{key} = " in part]
    needed = ("# Too low: ", "# Too high: ") if type(value) is int else (r"# (If \w+|Too low): ",)
    assert all(re.search(text, comment) for text in needed), f"{key} does not say what a wrong value does"

# Each source replaces the weaker ones.
(HOME / "pass").touch()
FILE.write_text('threads = 2\nmine = true\npeer = ["a.example:1", "b.example:2"]\nlsd = true\n'
                'read_model = false\npassphrase_file = "pass"\n')
found = settings(JOTCHAIN_THREADS="")
assert found["threads"] == (2, f"{FILE}:1") and found["mine"] == (True, f"{FILE}:2"), found
assert found["read_model"][0] == "off" and found["passphrase_file"][0] == f"{HOME}/pass", found
assert tomllib.loads(check()) == values(found)
variables = {"JOTCHAIN_THREADS": "3", "JOTCHAIN_MINE": "0", "JOTCHAIN_PEER": "c.example:3, d.example:4"}
found = settings(**variables)
assert found["threads"] == (3, "JOTCHAIN_THREADS") and found["mine"] == (False, "JOTCHAIN_MINE"), found
assert found["peer"][0] == ["c.example:3", "d.example:4"], found
found = settings("--threads", 4, "--mine", "--peer", "e.example:5", **variables)
assert (found["threads"], found["mine"]) == ((4, "--threads"), (True, "--mine")), found
assert found["peer"] == (["e.example:5"], "--peer"), found
found = settings("--mine", "--no-mine", "--peer", "", "--lsd=auto", "--passphrase-file", "")
assert found["mine"] == (False, "--no-mine") and found["peer"][0] == [], found
assert found["lsd"][0] == "auto" and found["passphrase_file"][0] == "", found
assert settings("--no-config", **variables) == defaults

# Only one file is read.
for name, threads in ("named", 5), ("flag", 6):
    (FOLDER / name).write_text(f"threads = {threads}")
assert values(settings(JOTCHAIN_CONFIG=f"{FOLDER}/named")) == values(defaults) | {"threads": 5}
assert settings("--config", FOLDER / "flag", JOTCHAIN_CONFIG=f"{FOLDER}/named")["threads"][0] == 6
assert "absent cannot be read" in check("--config", FOLDER / "absent", code=2)

# All mistakes are reported at once, and the node refuses them too.
mistakes = {"api_prot = 1": "Unknown setting: api_prot. Did you mean api_port?",
            "log-level = 'info'": "Unknown setting: log-level. Did you mean log_level?",
            "xyzzy = 1": "Unknown setting: xyzzy. `jotchain config example` lists all settings.",
            "no_lsd = true": "Unknown setting: no_lsd. Write lsd = false.",
            "vote_without_history = true": "vote_without_history is not a setting.",
            "threads = 0": "threads: 0 is not a whole number from 1 to 1024.",
            "port = '6881'": "port must be a whole number without quotes.",
            "peer = 'a.example:1'": 'peer must be a list of strings, such as ["HOST:PORT"].',
            "tracker = ['a', 1]": "tracker must be a list of strings",
            "log_level = 'loud'": "log_level: loud is not one of error, warning",
            "mine = 1.5": "mine must be one of true, false.",
            "[api]": "api is a section"}
FILE.write_text("\n".join(mistakes))
output = check("--threads", 1, code=2)
for number, (line, message) in enumerate(zip(output.splitlines(), mistakes.values(), strict=True), 1):
    assert line.startswith(f"error: {FILE}:{number}: {message}"), line
assert jotchain("node", "--home", HOME, code=2) == output
for text, code, message in [("\nlisten = 0.0.0.0", 2, f"{FILE}:2:13: This is not valid TOML."),
                            ("mine = true\nmine = false", 2, f"{FILE}:2:"),
                            ("tls_key = 'pass'", 2, f"both or neither. {FILE}:1 sets tls_key."),
                            ("api_origin = ['a.example']", 2, f"{FILE}:1 sets api_origin."),
                            ("listen = '0.0.0'", 1, f"{FILE}:1: 0.0.0 is not an IP address."),
                            ("peer = ['a.example']", 1, f"{FILE}:1: a.example is not HOST:PORT."),
                            ("passphrase_file = 'absent'", 1, f"{FILE}:1: {HOME}/absent cannot be read")]:
    FILE.write_text(text)
    assert message in (output := check(code=code)), output
FILE.unlink()
assert "JOTCHAIN_MINE: perhaps is not one of true, false." in check(code=2, JOTCHAIN_MINE="perhaps")
assert "--mine: perhaps is not one of true, false." in check("--mine=perhaps", code=2)
assert "Did you mean JOTCHAIN_THREADS?" in check(code=1, JOTCHAIN_THREAD="2")
FILE.symlink_to("absent")
assert "cannot be read" in check(code=2)

# A real node uses all three sources.  The harness passes --port -1.
[node] = create_network()
with socket.socket() as reserved:
    reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reserved.bind(("127.0.0.1", 0))
    port = reserved.getsockname()[1]
    (node.home / "jotchain.toml").write_text(f'api_port = {port}\nport = 1\nmine = true\nannounce = ["file.example:1"]')
    node.start("--no-mine", mine=False,
               environment={"JOTCHAIN_ANNOUNCE": "variable.example:2", "JOTCHAIN_PASSPHRASE": ""})
assert node.api.endswith(f":{port}") and node.port != 1, (node.api, node.port)
assert "variable.example" in node.magnet and "file.example" not in node.magnet, node.magnet
node.kill()
without_passphrase = subprocess.run([JOTCHAIN, "node", "--home", node.home], env=ENV | {"JOTCHAIN_PASSPHRASE": ""},
                                    capture_output=True, text=True, timeout=120, start_new_session=True)
assert "JOTCHAIN_PASSPHRASE" in without_passphrase.stderr, "without --no-mine, the node needs its wallet"

# A test network ignores the settings of a real node.
log = FOLDER / "dev.log"
with open(log, "w") as out:
    dev = subprocess.Popen([JOTCHAIN, "dev", "--wallet", "bob", "--api-port", "0", "--home", FOLDER / "dev"],
                           stdout=out, stderr=out,
                           env=ENV | {"JOTCHAIN_CONFIG": f"{FOLDER}/absent", "JOTCHAIN_DHT": "perhaps"})
try:
    wait_for("the test network", lambda: dev.poll() is not None or "export JOTCHAIN_HOME" in log.read_text(), 60)
    assert dev.poll() is None, log.read_text()
finally:
    dev.terminate()
    dev.wait(120)
