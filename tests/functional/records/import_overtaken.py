"""If another member saves one of the rows while the transactions of an import are pending, the node loses them all.
The import then leaves out this row, and sends the others again."""
import concurrent.futures
import signal

from harness import course, create_network, wait_for
from sheets import Sheet

miner, clerk = create_network("overtaken", 2, "--interval", 1)
miner.start("--alone")
clerk.start("--member", link=miner.magnet, mine=False).kill(signal.SIGTERM)
miner.cli("submit", course(5))
miner.kill(signal.SIGTERM)

clerk.start("--member", mine=False)
courses = Sheet(clerk.home, "courses", "add_course").write("id,name,department", *(f"C{i:03},Art,Art" for i in range(70)))
with concurrent.futures.ThreadPoolExecutor() as threads:
    faults = threads.submit(courses.expect, new=69, faulty=1)
    wait_for("two pending transactions", lambda: clerk.status()["pending"] == 2)
    miner.start("--alone", "--peer", f"127.0.0.1:{clerk.port}", port=miner.port)
    assert "C005 exists already" in faults.result()[7]
assert len(clerk.cli("export", "courses").splitlines()) == 1 + 70
