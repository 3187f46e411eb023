"""scripts/load measures a small network, reuses its folder, reports refusals, and stops its nodes when it is interrupted."""
import json
import re
import signal
import subprocess
import sys

from harness import ENV, FOLDER, JOTCHAIN, TESTS, is_running, wait_for

PREPARED = FOLDER / "load"
COMMAND = [sys.executable, str(TESTS.parent / "scripts/load"), "--program", JOTCHAIN, "--folder", str(PREPARED),
           "--rate=20", "--seconds=1", "--grace=300", "--max-lag=600"]


def load(*arguments, code=0):
    result = subprocess.run([*COMMAND, *arguments], env=ENV, capture_output=True, text=True)
    assert result.returncode == code, (result.returncode, result.stdout, result.stderr)
    return result


def measures_a_network():
    result = json.loads(load("--nodes=2", "--wallets=3", "--set=block_entries_max=5000", "--pending-max=5", "--json").stdout)
    assert (result["settings"]["protocol_version"], result["settings"]["params"]["block_entries_max"]) == (4, 5_000), result
    assert (result["accepted"], result["final"], result["missing"], result["failures"]) == (20, 20, 0, []), result
    assert result["same_final_chain"], result
    assert 0 < result["seconds_until"]["in_block"]["max"] <= result["seconds_until"]["final"]["max"], result
    assert [node["peak_memory_mib"] > 0 for node in result["nodes"]] == [True, True], result
    assert {len(token) for token in (PREPARED / "tokens.txt").read_text().split()} == {1_024}


def loses_nothing_in_a_burst():
    """Many transactions arrive together, so the verifier threads get those of clients and of the peer."""
    result = json.loads(load(f"--folder={FOLDER / 'burst'}", "--nodes=2", "--wallets=10", "--rate=1000", "--json").stdout)
    assert (result["final"], result["failures"]) == (1_000, []), result


def measures_version_1():
    result = json.loads(load(f"--folder={FOLDER / 'first'}", "--nodes=1", "--wallets=1", "--protocol-version=1", "--json").stdout)
    assert (result["settings"]["protocol_version"], result["final"]) == (1, 20), result


def refuses_folders_that_do_not_fit():
    assert "at most 20 transactions" in load("--seconds=2", code=3).stderr
    assert "prepared with --nodes 2" in load("--nodes=3", code=3).stderr
    assert "contains other files" in load(f"--folder={FOLDER}", code=3).stderr


def fails_if_the_nodes_refuse():
    tokens = PREPARED / "tokens.txt"
    tokens.write_text("".join(f"{token[:-20]}{'A' * 20}\n" for token in tokens.read_text().split()))
    output = load("--grace=2", "--read-model=off", code=1).stdout
    assert "FAILED: The nodes accepted only 0 of 20" in output and "bad_signature" in output, output


def stops_its_nodes(signal_number, code):
    with subprocess.Popen(COMMAND, env=ENV, stderr=subprocess.PIPE, text=True) as process:
        pids = re.findall(r"\d+", next(line for line in process.stderr if "process ids" in line))
        process.send_signal(signal_number)
        assert process.wait() == code
    assert len(pids) == 2, pids
    if signal_number == signal.SIGKILL:
        wait_for("the nodes to end", lambda: not any(map(is_running, pids)))
    assert not any(map(is_running, pids)), pids


measures_a_network()
loses_nothing_in_a_burst()
measures_version_1()
refuses_folders_that_do_not_fit()
fails_if_the_nodes_refuse()
stops_its_nodes(signal.SIGTERM, 130)
stops_its_nodes(signal.SIGKILL, -signal.SIGKILL)
