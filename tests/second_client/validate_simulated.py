"""Checks that both clients accept the chains that the simulator wrote, with the same result.

validate_simulated.py JOTCHAIN DIRECTORY COUNT"""
import json
import pathlib
import subprocess
import sys

program, folder, count = sys.argv[1], pathlib.Path(sys.argv[2]), int(sys.argv[3])
CLIENT = pathlib.Path(__file__).with_name("verify.py")
chains = [folder / f"seed-{seed}.txt" for seed in range(1, count + 1)]  # an earlier, longer run can have left more
done = subprocess.run(["/usr/bin/python3", CLIENT, *chains], capture_output=True, text=True,
                      timeout=1500)
assert done.returncode == 0, done.stdout + done.stderr
lines = done.stdout.splitlines()
assert len(lines) == count
final = 0
for chain, line in zip(chains, lines):
    path, _, result = line.partition(" ")
    assert path == str(chain), line
    second = json.loads(result)
    first = json.loads(subprocess.run([program, "verify", "--json", chain],
                                      capture_output=True, text=True, timeout=60).stdout)
    assert (first["head"], first["state_root"], first["blocks"]) == \
        (second["head"], second["state_root"], second["height"] + 1), (path, first, second)
    assert second["height"] > 50 and second["final"] > 0, second
    final += second["final"]
print(f"{count} chains, {final} final blocks, same result")
