"""bash, zsh and fish complete commands, options and values.  man shows each command and option without a warning."""
import os
import pty
import re
import select
import subprocess

from harness import ENV, FOLDER, jotchain, wait_for

# What the user types before Tab, and what the last word becomes.
CASES = {"netw": "network", "network cr": "create", "config ch": "check", "node --mine --no-al": "--no-alone",
         "join x --api-po": "--api-port", "node --log-level de": "debug", "node --log-level=de": "--log-level=debug",
         "completion fi": "fish", "stop --home al": "alice/", "node --config al": "al",  # a file and a directory
         "node --tls-cert alu": "alumni.csv", "import alu": "alumni.csv", "proof -o alu": "alumni.csv",
         "proof ren": "renew", "node --threads alu": "alu", "stop alu": "alu", "stop --min": "--min",
         "stop --passphr": "--passphr", "chain --json pi": "pi"}
WORK, SCRIPTS = FOLDER / "work", FOLDER / "scripts"
(WORK / "alice").mkdir(parents=True)
(WORK / "alumni.csv").touch()
SCRIPTS.mkdir()
for shell, name in ("bash", "jotchain"), ("zsh", "_jotchain"), ("fish", "jotchain.fish"):
    (SCRIPTS / name).write_text(jotchain("completion", shell) + "\n")
SHELL_ENV = ENV | {"TERM": "dumb", "LC_ALL": "C.UTF-8", "INPUTRC": "/dev/null"}


def type_cases(command, setup):
    """Types each case and Tab into an interactive shell.  Returns the last words that the command got."""
    terminal, other_end = pty.openpty()
    shell = subprocess.Popen(["setsid", "--ctty", *command], stdin=other_end, stdout=other_end, stderr=other_end,
                             cwd=WORK, env=SHELL_ENV)

    def enter(line):
        """Waits for the next prompt, and returns what the shell has printed."""
        os.write(terminal, line.encode() + b"\n")
        output = bytearray()

        def has_prompt():
            while select.select([terminal], [], [], 0)[0]:
                output.extend(os.read(terminal, 4096))
            return re.search(rb"<<.*>>.*ready:", output, re.S)
        wait_for(f"{command[0]} to run {line}", has_prompt)
        return output.decode()
    try:
        enter(setup + """; PS1='rea''dy:'; jotchain() { printf '<''<%s>''>\\n' "${@: -1}"; }; jotchain x""")
        outputs = {typed: enter(f"jotchain {typed}\t") for typed in CASES}
        assert not any(re.search(r"_jotchain:|_arguments:|bash:", text) for text in outputs.values()), outputs
        return {typed: re.search("<<(.*)>>", text)[1] for typed, text in outputs.items()}
    finally:
        shell.kill()
        shell.wait()


def complete_in_fish():
    script = f"source {SCRIPTS}/jotchain.fish; for typed in $argv; complete -C \"jotchain $typed\"; echo ===; end"
    result = subprocess.run(["fish", "--no-config", "-c", script, *CASES], cwd=WORK, env=SHELL_ENV,
                            capture_output=True, text=True, timeout=300)
    assert result.returncode == 0 and not result.stderr, result
    completed = {}
    for typed, output in zip(CASES, result.stdout.split("===\n")):
        last = typed.split()[-1]  # fish also lists words that only contain its letters
        words = {line.split("\t")[0] for line in output.splitlines() if line.startswith(last)}
        completed[typed] = words.pop() if len(words) == 1 else last
    return completed


for shell, completed in [
        ("bash", type_cases(["bash", "--norc", "--noprofile"], f"source {SCRIPTS}/jotchain")),
        ("zsh", type_cases(["zsh", "-f"], f"fpath=({SCRIPTS} $fpath); autoload compinit; compinit -u -D; "
                                          "unsetopt auto_remove_slash")),
        ("fish", complete_in_fish())]:
    assert completed == CASES, (shell, completed.items() - CASES.items())

source = jotchain("manual")
assert source == jotchain("manual", env=ENV | {"HOME": "/other", "JOTCHAIN_HOME": "/another"})
(FOLDER / "jotchain.1").write_text(source + "\n")
man = subprocess.run(["man", "--warnings", "-l", FOLDER / "jotchain.1"], env=SHELL_ENV | {"MANWIDTH": "80"},
                     capture_output=True, text=True, timeout=300)
assert man.returncode == 0 and not man.stderr, man.stderr
page = " ".join(man.stdout.split())
for text in ("EXIT STATUS", "FILES", "votes.json", "Key: api_port. Variable: JOTCHAIN_API_PORT. Too low:",
             "--mine, --no-mine", "-o, --out FILE", "jotchain import file --action NAME"):
    assert text in page, text
assert not re.search("@[A-Z]+@", page)


def check_page(*path):
    """Checks that the page has the example and the options of a command and its subcommands."""
    shown = jotchain(*path, "--help") if path else jotchain("help", "--all")
    sections = dict(re.findall(r"^(\S.*):\n((?:  .*\n)+)", shown + "\n", re.M))
    options = re.findall(r"^  (?:-\w,)?--(?:\[no-\])?([a-z-]+)", sections["Options"], re.M)
    commands = [name for heading, text in sections.items() if heading not in ("Arguments", "Options", "Example")
                for name in re.findall(r"^  ([a-z-]+) ", text, re.M)]
    if path and not commands:
        assert "Example: " + " ".join(sections["Example"].replace("…", "...").split()) in page, path
    assert all(f"--{option}" in page for option in options if option != "version"), (path, options)
    return 1 + sum(check_page(*path, command) for command in commands)


assert check_page() > 40
