"""Each command has a help text with an example.  Wrong usage is an error with exit code 2 that names the
most similar command or option."""
import re
import subprocess

from harness import ENV, JOTCHAIN, TESTS


def run(*arguments):
    return subprocess.run([JOTCHAIN, *arguments], env=ENV, capture_output=True, text=True,
                          timeout=30)


def help_of(*path):
    """Sections of the help by their headings."""
    result = run(*path, "--help") if path else run("help", "--all")
    assert not path or run("help", *path).stdout == result.stdout, path
    assert result.returncode == 0, result
    sections = re.findall(r"^(\S.*):\n((?:  .*\n)+)", result.stdout, re.M)
    assert max(map(len, result.stdout.splitlines())) < 120, result.stdout
    return dict(sections)


def check_help(*path):
    """Checks the help of a command and its subcommands.  Returns the number of commands."""
    sections = help_of(*path)
    assert not path or f"jotchain {' '.join(path)}" in sections["Example"], (path, sections)
    commands = [name for heading, text in sections.items()
                if heading not in ("Arguments", "Options", "Example")
                for name in re.findall(r"^  ([a-z-]+) ", text, re.M)]
    return 1 + sum(check_help(*path, command) for command in commands)


assert check_help() > 40
short = run("--help").stdout
assert short == run("help").stdout == run("-h").stdout and len(short.splitlines()) <= 30, short
assert re.search(r"^  (\S+)", short, re.M)[1] == "demo" and "jotchain help --all" in short, short
for path in ["oisc"], ["oisc", "run"]:
    example = subprocess.run([JOTCHAIN, *help_of(*path)["Example"].split()[1:]], cwd=TESTS.parent, env=ENV,
                             capture_output=True, text=True, timeout=30)
    assert example.stdout == "Hello, world!\n", example
for typed, meant in [(["sumbit"], "submit"), (["stauts"], "status"), (["wallet", "shwo"], "show"),
                     (["help", "sumbit"], "submit"), (["help", "wallet", "shwo"], "show"),
                     (["chain", "pni", "1.ab"], "pin"),
                     (["network", "create", "--diffculty", "3"], "--difficulty"),
                     (["node", "--mien"], "--mine")]:
    result = run(*typed)
    assert result.returncode == 2 and f"Did you mean {meant}?" in result.stderr, result
for typed, message in [(["xyzzy"], "Unknown command: xyzzy."),
                       (["wallet"], "Commands of `jotchain wallet`: new, "),
                       (["node", "--port", "abc"], "--port: abc is not a whole number from -1 to"),
                       (["node", "--log-level", "loud"], "loud is not one of error, warning"),
                       (["node", "--home"], "--home needs a value."),
                       (["stop", "--home", "a", "--home", "b"], "--home was given more than once."),
                       (["tx"], "Missing argument: id."),
                       (["network", "create"], "Missing option: --name."),
                       (["tx", "a", "b"], "Unexpected argument: b."),
                       (["--home", "a", "status"], "Write --home after `jotchain status`."),
                       (["chain", "--home", "a", "pin", "1.ab"],
                        "Write --home after `jotchain chain pin`."),
                       (["contract", "gas", "a.jot", "--check", "--write"],
                        "Use either --write or --check, not both.")]:
    result = run(*typed)
    assert result.returncode == 2 and result.stderr.startswith("error: "), result
    assert message in result.stderr and "Did you mean" not in result.stderr, result
without_arguments = run()  # shows the first steps
assert without_arguments.returncode == 2 and "jotchain wallet new" in without_arguments.stderr, without_arguments
version = run("--version")
assert re.fullmatch(r"\d+\.\d+\.\d+\ncommit +([0-9a-f]{12}( with uncommitted changes)?|unknown)\n"
                    r"protocol versions +1, 2, 3, 4\ndata formats +1, 2 .*\nbackup formats +1, 2, 3, 4, 5, 6, 7\n"
                    r"libtorrent +2\.\d+\.\d+ \((built in|of the system)\)\n", version.stdout), version
assert "as far as the base file" in " ".join(run("proof", "--help").stdout.split())
