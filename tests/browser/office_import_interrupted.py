"""The page saves each row once, even if its tab is closed or its node is killed, and no record shows what is saved."""
# Threat: interrupted-import, import-journal
import contextlib
import signal
import socket

from browser.devtools import Browser
from harness import FOLDER, course, wait_for
from browser.importer import ImportPage
from browser.office import IVO, start_office

CONTRACT = FOLDER / "fees.jot"
CONTRACT.write_text("""version 1;
collection paid: int;
action pay(account: string(1..32), amount: int(1..1000)) {
    let sum = amount;
    if (exists(paid[account])) {
        sum = sum + paid[account];
    }
    paid[account] = sum;
}
""")
# Only this many transactions of a batch arrive, and the page gets no answer until `release()` is called.
HOLD_TRANSACTIONS = """((count) => {
  const send = fetch, released = new Promise((resolve) => window.release = resolve);
  window.fetch = async (url, options) => {
    if (url.endsWith("/v1/batches") && !window.held) {
      const transactions = JSON.parse(options.body).transactions.slice(0, count);
      await send(url, {...options, body: JSON.stringify({transactions})});
      await (window.held = released);
    }
    return send(url, options);
  };
})"""
# The page looks at the clock once per second.
PASS_SIX_MINUTES = """new Promise((resolve) => {
  const now = performance.now.bind(performance);
  performance.now = () => now() + 360_000;
  setTimeout(resolve, 1200);
})"""
READ_JOURNAL = """new Promise((resolve) => indexedDB.open("import-journal").onsuccess = ({target}) => {
  const request = target.result.transaction("transactions").objectStore("transactions").getAll();
  request.onsuccess = () => resolve(JSON.stringify([request.result, localStorage, sessionStorage]));
})"""

miner, clerk, third = start_office()
miner.cli("contract", "register", CONTRACT)
wait_for("the function", lambda: "pay" in clerk.get("/v1/state/functions"))
browser = Browser()


@contextlib.contextmanager
def paused(*nodes):
    for node in nodes:
        node.process.send_signal(signal.SIGSTOP)
    yield
    for node in nodes:
        node.process.send_signal(signal.SIGCONT)


def kill_clerk():
    """Returns a socket that keeps the port of the API free."""
    clerk.kill()
    reservation = socket.socket()
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind(("127.0.0.1", int(clerk.api.rpartition(":")[2])))
    return reservation


def start_clerk(reservation):
    with reservation:
        clerk.start("--member", "--api-port", reservation.getsockname()[1], "--peer", f"127.0.0.1:{miner.port}",
                    port=clerk.port, mine=False)


def check_payments(account):
    page.check("pay", "account;amount", *(f"{account};{amount}" for amount in range(1, 201)))


def send_128_payments(account):
    check_payments(account)
    page.run(f"{HOLD_TRANSACTIONS}(2)")
    page.click("Save 200 rows")
    page.wait("the first two transactions", "!!window.held")


def has_paid(account, times=1):
    return clerk.get(f"/v1/state/paid/{account}") == times * sum(range(1, 201))


# The tab is closed.  Two transactions are pending, and the others of their batch are in the journal but never arrive.
page = ImportPage(browser, clerk)
with paused(miner):
    send_128_payments("Library")
    page.see("0 of 200 rows saved")
    page.check_accessibility("import_saving")
    page.close()
    page = ImportPage(browser, clerk)
    check_payments("Library")
    page.see("Your earlier changes are still waiting.")
    page.check_accessibility("import_waiting")
page.see("128 unchanged")
page.save(72)
assert has_paid("Library") and all(row["block"] for row in page.results())
journal = page.run(READ_JOURNAL)
assert "transaction" in journal and "Library" not in journal and "pay.csv" not in journal

# The user saves the rows a second time on purpose, but the wallet is used elsewhere after the check.
check_payments("Library")
page.see("200 unchanged")
page.click("Save the rows of the earlier import a second time")
IVO.submit(clerk, {"action": "pay", "account": "Other", "amount": 1})
page.click("Save 200 rows")
page.see("Your wallet has saved something else")
page.check_accessibility("import_stopped")
assert {row["result"] for row in page.results()} == {"unconfirmed"}
page.click("Check again")
page.save(200)
assert has_paid("Library", 2)

# The node is killed, and the import takes longer than a session may be unused.
with paused(miner):
    send_128_payments("Canteen")
    port = kill_clerk()
    page.run("release()")
    page.see("No answer from the server")
    for _ in range(3):
        page.run(PASS_SIX_MINUTES)
start_clerk(port)
page.see_saved(200)
assert has_paid("Canteen")

# Another member has saved one of the pending rows first, so the node loses both transactions.
page.check("add_course", "id;name;department", *(f"C{i:03};Art;Art" for i in range(70)))
page.see("70 rows are ready.")
port = kill_clerk()
miner.cli("submit", course(5))
with paused(miner, third):
    start_clerk(port)
    page.click("Save 70 rows")
    page.see("Waiting: 70")
page.see_saved(69)
page.see("C005 exists already")
assert clerk.get("/v1/records/courses")["total"] == 70

# The contract refuses a row in the middle of a batch.
page.check("add_course", "id;name;department", *(f"C{i:03};Art;Art" for i in range(100, 400)))
page.see("300 rows are ready.")
miner.cli("submit", course(200))
wait_for("the course", lambda: "C200" in clerk.records("courses"))
page.click("Save 300 rows")
page.see_saved(299)
page.see("C200 exists already")
assert len(clerk.records("courses")) == 370

for _ in range(3):
    page.run(PASS_SIX_MINUTES)
page.see("Open your wallet")
