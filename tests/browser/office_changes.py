"""Two clerks change the same record, and neither loses work unnoticed.  What a clerk saves while the node does not
answer is kept, and takes effect exactly once."""
# Threat: replay, function-changed-meanwhile
import signal
import socket

from browser.devtools import Browser
from harness import claims_of, wait_for, wait_for_peers, wait_until_idle
from browser.office import ANNA, IVO, OFFICES, WEN, Page, start_office

# Holds back each transaction after it is signed, until the test calls `release`.  Counts the requests that fail.
HOLD_TRANSACTIONS = """{
  const send = fetch;
  window.release = undefined;
  window.failures = 0;
  window.fetch = async (url, options) => {
    if (!url.endsWith("/v1/tokens")) return send(url, options);
    await new Promise((resolve) => window.release = resolve);
    window.fetch = send;
    return send(url, options).catch((error) => { ++failures; throw error; });
  };
}"""

witness, node, third = nodes = start_office()
browser = Browser()
ivo, wen = Page(browser, node), Page(browser, node)


def write_student(action, **members):
    ANNA.submit(node, {"action": action, "student": {"id": "S1", "born": "2004-02-29", **members}})


def correct(page, shown, **fields):
    page.go("#records/students/S1")
    page.see(shown, ".facts")
    page.click("Update student")
    for label, text in fields.items():
        page.fill(label, text)


def save_and_hold(page, button):
    page.run(HOLD_TRANSACTIONS)
    page.click(button)
    page.wait("the signature", "!!window.release")


def count_transactions():
    return len(node.get(f"/v1/transactions?wallet={IVO.id}")["transactions"])


def check_second_clerk_decides():
    write_student("register_student", name="Zoe Jensen", department="Law")
    correct(ivo, "Zoe Jensen", Name="Zoë Jensen", Department="History")
    write_student("update_student", name="Zoé Jensen", department="Physics", born="2004-03-01")
    ivo.click("Save")
    ivo.see("Anna Lindqvist changed this too")
    ivo.see("changed born from 2004-02-29 to 2004-03-01. This is kept.")
    ivo.check_accessibility("conflict")
    ivo.click("Zoë Jensen you")
    ivo.click("Save")
    ivo.see("Name Zoë Jensen Born 2004-03-01 Department Physics", ".facts")


def check_change_that_lands_just_before():
    """Wen may not read names, and keeps them."""
    correct(ivo, "Physics", Name="Zoë Berg")
    correct(wen, "Physics", Department="Medicine")
    save_and_hold(ivo, "Save")
    wen.click("Save")
    wen.see("Medicine", ".facts")
    ivo.run("release()")
    ivo.see("Wen Tanaka changed S1 just before you")
    ivo.see("You changed department from Medicine to Physics.", ".note")
    ivo.check_accessibility("overwritten")
    ivo.click("Close", within="just before you")


def check_change_that_is_still_pending():
    wait_until_idle(nodes)
    witness.process.send_signal(signal.SIGSTOP)
    for page, department in (wen, "Music"), (ivo, "Art"):
        correct(page, "Physics", Department=department)
        page.click("Save")
        page.see("Waiting", ".head")
    wait_for("both transactions", lambda: node.status()["pending"] == 2)
    witness.process.send_signal(signal.SIGCONT)
    wait_until_idle(nodes)
    first, second = (wen, ivo) if node.records("students")["S1"]["department"] == "Art" else (ivo, wen)
    second.see("just before you")
    assert "just before you" not in first.text()


def enter_course(key):
    ivo.go("#functions/add_course")
    for label in "ID", "Name", "Department":
        ivo.fill(label, key)


def check_node_that_stops_answering():
    """The node receives the first transaction, but the page does not learn that."""
    before = count_transactions()
    correct(ivo, "Zoë Berg", Name="Zoë Ünal")
    save_and_hold(ivo, "Save")
    node.process.send_signal(signal.SIGSTOP)
    ivo.run("release()")
    ivo.see("No answer from the server since")
    ivo.see("Kept in this tab.")
    correct(ivo, "Zoë Berg", Department="Optics")
    ivo.click("Save")
    ivo.check_accessibility("offline")
    ivo.wait("the request to fail", "failures > 0")
    node.process.send_signal(signal.SIGCONT)
    ivo.see("Name Zoë Ünal Born 2004-03-01 Department Optics", ".facts")
    ivo.see("All changes are saved")
    assert count_transactions() == before + 2


def check_node_that_is_killed():
    """The node has accepted the first transaction, and no other node has it."""
    wait_until_idle(nodes)
    before = count_transactions()
    witness.kill()
    third.kill()
    enter_course("C1")
    ivo.click("Sign and send")
    ivo.see("Waiting", "form .note")
    api_port = int(node.api.rpartition(":")[2])
    with socket.socket() as reservation:
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        node.kill()
        reservation.bind(("127.0.0.1", api_port))
        enter_course("C2")
        ivo.click("Sign and send")
        ivo.see("C2 Kept in this tab.", "form .note")
        node.start("--member", "--api-rate", 0, "--api-port", api_port, port=node.port, mine=False)
    wait_for("both transactions", lambda: node.status()["pending"] == 2)
    ivo.go("#changes")
    ivo.see("C2 Waiting")
    ivo.check_accessibility()
    third.start(link=node.magnet)
    ivo.see("C2 Saving…")
    witness.start("--vote", link=node.magnet, mine=False)
    wait_for_peers(*nodes)
    ivo.see_no("Saving…")
    ivo.see("All changes are saved")
    assert count_transactions() == before + 2 and set(node.records("courses")) == {"C1", "C2"}


def check_function_that_changes_meanwhile():
    before = count_transactions()
    correct(ivo, "Zoë Ünal", Name="Zoë Secret")
    ivo.call("Network.setBlockedURLs", urls=["*/v1/*"])
    ivo.click("Save")
    ivo.see("Kept in this tab.")
    function = claims_of(node.get("/v1/functions/update_student")["token"]) | {"version": 9}
    function["params"]["properties"]["student"]["properties"]["name"] = {"type": "string", "maxLength": 200}
    ANNA.submit(node, {"action": "register_function", "token": ANNA.sign_token("function+jwt", function)})
    ivo.call("Network.setBlockedURLs", urls=[])
    ivo.go("#changes")
    ivo.see("The register has changed. Open the form again. Refused", ".feed")
    assert count_transactions() == before


def check_values_without_a_copy():
    ANNA.submit(node, *({"action": "set_roles", "wallet": one.id, "give": [], "take": ["reads_grades"]}
                        for one in (ANNA, OFFICES[1])), {"action": "enrol_student", "course": "C1", "student": "S1"})
    wait_until_idle(nodes)
    ivo.go("#functions/issue_grade")
    for label, text in ("Course", "C1"), ("Student", "S1"), ("Grade", "B"):
        ivo.fill(label, text)
    ivo.click("Sign and send")
    wait_for("the value without a copy", lambda: ivo.node.status()["private"]["only_here"])
    ivo.go("#changes")
    ivo.wait("the end of the change", "document.querySelector('.feed .state')?.dataset.state === 'final'")
    assert "second copy" not in ivo.text(), "a clerk can do nothing about it"


ivo.sign_in(IVO)
wen.sign_in(WEN)
check_second_clerk_decides()
check_change_that_lands_just_before()
check_change_that_is_still_pending()
browser.call("Target.closeTarget", targetId=wen.target)
check_node_that_stops_answering()
check_node_that_is_killed()
check_function_that_changes_meanwhile()
check_values_without_a_copy()
