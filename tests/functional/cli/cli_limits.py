"""Each input has a limit.  A command refuses a larger one with its size, in little memory, even an endless one."""
import pathlib
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS

HAS_SANITIZER = any(name in pathlib.Path(JOTCHAIN).read_bytes() for name in (b"__asan_init", b"__tsan_init"))
MEMORY = "" if HAS_SANITIZER else "ulimit -v 2000000; "  # a sanitizer reserves terabytes
CONTRACT, HUGE, FILE = TESTS.parent / "contracts/nfts.jot", FOLDER / "huge", FOLDER / "file"
with HUGE.open("wb") as sparse:
    sparse.truncate(3 << 30)


def refuse(command, file, code, before=""):
    """`command` is for the shell, in which $1 is the file and $2 a contract."""
    result = subprocess.run(["bash", "-c", f'{MEMORY}{before} "$0" {command}', JOTCHAIN, file, CONTRACT], cwd=FOLDER,
                            env=ENV | {"JOTCHAIN_HOME": str(FOLDER / "home")}, capture_output=True, text=True,
                            timeout=120, check=False)
    assert result.returncode == code, (command, file, result)
    return result.stdout + result.stderr


for command, limit, code in (
        ('contract build "$1"', "1 MiB", 1), ('dev "$1"', "1 MiB", 1), ('config check --config "$1"', "1 MiB", 2),
        ('node --config "$1"', "1 MiB", 2), ('node --tls-cert "$1" --tls-key "$1"', "1 MiB", 1),
        ('contract run "$2" generate_nft --state "$1"', "32 MiB", 1), ('submit "$1"', "4 MiB", 1),
        ('verify "$1"', "64 MiB", 1), ('proof renew "$1" --pin 1.0', "64 MiB", 1), ('join "$1"', "4 MiB", 1),
        ('admit "$1"', "1 MiB", 1), ('oisc run "$1"', "64 MiB", 1),
        ('wallet import --no-recovery-sheet "$1"', "64 KiB", 3)):
    said = refuse(command, HUGE, code)
    assert "it has 3 GiB" in said and f" is {limit}." in said, (command, said)
    assert f" is {limit}." in refuse(command, "/dev/zero", code), command
assert "stdin is too large" in refuse("submit -", "", 1, before="yes |")
assert " is 1 KiB." in refuse('wallet new --no-recovery-sheet --passphrase-file "$1"', "/dev/zero", 3)
assert " is 1 KiB." in refuse("wallet new --no-recovery-sheet --passphrase-file /dev/stdin", "", 3, before="yes '' |")
assert " is 8 KiB." in refuse('join "$1"', " magnet:?dn=" + "a" * 100_000, 1)

# What begins like a file of blocks may be far larger, but none of its lines.
FILE.write_text("eyJhbGciOiJSUzI1NiIsInR5cCI6ImJsb2NrK2p3dCJ9.e30.AAAA\n")
assert "NOT VERIFIED" in refuse("verify -", FILE, 1, before='cat "$1" /dev/zero |')
assert " is 1 MiB." in refuse('verify "$1" --trust /dev/zero', FILE, 1)

# Deep nesting must not overflow the stack.
for command, text, words, code in (
        ('submit "$1"', "[" * 500_000, "nested", 1),
        ('config check --config "$1"', "a = " + "[" * 500_000, "nested", 2),
        ('config check --config "$1"', "a" + ".a" * 400_000 + " = 1", "nested", 2),
        ('config check --config "$1"', "[a" + ".a" * 400_000 + "]", "nested", 2),
        ('contract build "$1"', "version 1;\naction b() { let c = " + "(" * 30_000, "64 levels", 1)):
    FILE.write_text(text)
    said = refuse(command, FILE, code)
    assert words in said, (command, said[:500])
