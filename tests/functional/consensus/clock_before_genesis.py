"""The clock of a machine shows a time before the creation of the network.  `node` and `join` then end with
exit code 3 and an error message."""
import subprocess

from harness import JOTCHAIN, Node, clock_ahead, create_network

[founder] = create_network()
second = Node("second")
founder.start()


def check_fails(*arguments):
    result = subprocess.run([JOTCHAIN, *map(str, arguments), "--port", "-1"], env=clock_ahead(-3600),
                            capture_output=True, text=True, timeout=60)
    assert result.returncode == 3 and result.stderr.startswith("error: The blocks in "), result
    assert "newer than the time of this computer's clock" in result.stderr, result


check_fails("join", founder.magnet, "--home", second.home)
founder.kill()
check_fails("node", "--home", founder.home)
