"""`jotchain oisc run` executes the programs in tests/oisc with all word sizes and in both dialects, each with
the expected number of instructions.  Errors have the right message and exit code."""
import json
import os
import select
import struct
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS

PROGRAMS = TESTS / "oisc"
FORMATS = {16: "h", 32: "i", 64: "q"}
image = FOLDER / "image"


def run(*arguments, stdin=b"", cells=None, **options):
    if cells is not None:
        image.write_text(" ".join(map(str, cells)))
    words = [w for k, v in options.items() for w in (f"--{k}", str(v))]
    return subprocess.run([JOTCHAIN, "oisc", "run", str(image), *words, *arguments], input=stdin,
                          env=ENV, capture_output=True, timeout=120)


def check_refused(result, message):
    assert result.returncode == 1 and result.stderr.decode() == f"error: {message}\n", result


ran = 0
for row in json.loads((PROGRAMS / "programs.json").read_text()):
    text = "".join((PROGRAMS / f"{name}.dec").read_text() for name in row["images"])
    cells = [int(number) for number in text.split()]
    for word in row["words"]:
        for dialect in row["dialects"]:
            for data in text.encode(), struct.pack(f"<{len(cells)}{FORMATS[word]}", *cells):
                image.write_bytes(data)
                result = run("--stats", stdin=row["input"].encode(), word=word, dialect=dialect)
                assert result.returncode == 0, result
                assert result.stdout == row["output"].encode(), (row["images"], word, dialect, result)
                assert result.stderr == b"%d instructions\n" % row["steps"], (word, dialect, result)
                ran += 1
assert ran >= 80, ran

EVERY = bytes(range(256))
image.write_bytes((PROGRAMS / "echo.dec").read_bytes())
assert run(stdin=EVERY * 1000).stdout == EVERY * 1000

# Input: the dialect esolang adds it to the cell and can branch; howerj replaces the cell and does not branch.  A
# branch to -1 ends the program.
ADDS = [-1, 15, 9, 15, -1, 3, 16, 16, -1, 17, -1, 3, 16, 16, -1, 65, 0, 33]
result = run(cells=ADDS, stdin=b"\x01", dialect="esolang")
assert (result.returncode, result.stdout) == (0, b"B"), result
result = run(cells=ADDS, stdin=b"a", dialect="howerj")
assert (result.returncode, result.stdout) == (0, b"a"), result
# The end of the input is read as -1.  65 - 1 is positive, so the program does not branch; with 0 - 1, it does.
result = run(cells=ADDS, dialect="esolang")
assert (result.returncode, result.stdout) == (0, b"@"), result
result = run(cells=[*ADDS[:15], 0, 0, 33], dialect="esolang")
assert (result.returncode, result.stdout) == (0, b"!"), result
# With words of 16 bits, addresses above 32767 exist only in howerj, where they are unsigned.
assert run(cells=[6, 40000, 3, 7, 7, -7, 5, 0], word=16, dialect="howerj").returncode == 0
check_refused(run(cells=[6, 40000, 3, 7, 7, -7, 5, 0], word=16),
              "The program stopped at pc 0: address -25536 does not exist.")

check_refused(run(cells=[3, 4, 0, 5, 5, 0], gas=7), "The program ran out of gas at pc 0 after 7 instructions.")
check_refused(run(cells=[3, 4, 3, 5, 5, 99999]), "The program stopped at pc 3: address 99999 does not exist.")
check_refused(run("--cells", "9", cells=[9, 9, -1]), "The program stopped at pc 0: address 9 does not exist.")
check_refused(run(cells=["1", "2x"]), f"{image}: line 1: 2x is not a 64-bit number")
check_refused(run(cells=[70000], word=16), f"{image}: line 1: 70000 is not a 16-bit number")
image.write_bytes(b"\x01\x02\x03")
check_refused(run(word=16), f"{image}: the size of 3 bytes is not a multiple of a 16-bit word")
for result in (run(cells=[1], word=8), run(cells=[1], dialect="c"), run(cells=[1], gas=-1),
               run("--cells", "3", cells=[1, 2, 3, 4]), run(cells=[1], format="hex")):
    assert result.returncode == 2 and result.stderr.startswith(b"error: "), result
# This program prints a character and then never ends.  The character appears at once.
image.write_text("9 -1 3 10 10 3 0 0 0 65 0")
printing = subprocess.Popen([JOTCHAIN, "oisc", "run", str(image)], env=ENV, stdout=subprocess.PIPE)
try:
    ready, _, _ = select.select([printing.stdout], [], [], 60)
    assert ready and os.read(printing.stdout.fileno(), 10) == b"A", ready
    assert printing.poll() is None, printing.returncode
finally:
    printing.kill()
    printing.wait()
image.unlink()
result = run()
assert result.returncode == 2 and b"cannot be read" in result.stderr, result
# The output device is full.  This is a failure of the machine, with exit code 3.
image.write_text("6 -1 0 6 6 0 65")
with open("/dev/full", "wb") as full:
    result = subprocess.run([JOTCHAIN, "oisc", "run", str(image), "--gas", "1000000"], env=ENV,
                            stdout=full, stderr=subprocess.PIPE, timeout=60)
assert result.returncode == 3, result
