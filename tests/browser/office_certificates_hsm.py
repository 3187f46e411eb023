"""A registrar whose key is in SoftHSM2 issues certificates with `jotchain login --browser`.  The command asks once for
each, signs only what it has shown, and takes no text to sign from the page."""
# Threat: unwanted-certificate
from browser.devtools import Browser
from harness import FOLDER, Node, wait_for
from browser.office import ANNA, OFFICES, READS, Page, start_office
from browser.papers import WebSite, add_students, count_printed_pages, grade, scan, submit_final, wait_for_issued
from signin import call
from softhsm import uri
from browser.terminal import Login

QUESTION = "Type yes or no."
registrar = Node("registrar")
registrar.cli("wallet", "new", "--name", "Registrar", "--hsm", uri("wallet"))
(FOLDER / "registrar.token").write_text(registrar.cli("wallet", "token"))
OFFICES[1].roles += ",witness"
node, _, witness = start_office("--wallet", f"{FOLDER}/registrar.token=registrar,{READS}", people=())
witness.kill()
witness.start("--vote", "--vote-without-history", link=node.magnet, mine=False)
wait_for("the second witness", lambda: node.status()["finality"]["voters"] == 2)
browser = Browser()
site = WebSite(browser)
ANNA.submit(node, {"action": "set_certificate_site", "url": site.url, "name": "Ostervik University"})
# C++ and JavaScript must encode and sort these ids in the same way.
courses = {"C001": "Latin", "a (b)*/'ü!~": "Greek\n  grade forged\x1b[2J\u202e", "\uff21": "Art", "\U0001f4d6": "Law"}
courses |= {f"D{number}": f"Sources and Methods of History {number}" for number in range(116)}
add_students(node, courses, {"Zoë Ünal": 4, "Yan Li": 120})

login = Login(registrar.home, "--no-open", "--node", node.api)
page = Page(browser, node, login.link[login.link.index("#"):])
page.see("Registrar", ".me")
page.go("#issue/S001")
page.click("Issue")
shown = login.wait('Certify 4 of 4 grades of "Zoë Ünal"?')
assert '"B" in "Latin"' in shown and site.url in shown, shown
assert shown.count("\n  grade") == 4 and "\x1b" not in shown and "\u202e" not in shown, shown
page.see("Confirm it in the terminal.")
login.type("no\nyes")  # The second line must not answer the next question.
page.see("The certificate was declined in the terminal.")

# A grade that changes during the question does not change what is signed.
page.click("Issue")
login.wait(QUESTION, 2)
submit_final(node, grade(1, "C001", "A"))
assert not node.records("certificates")
login.type("yes")
page.see("Latin was corrected from B to A.")
page.see("Latin B", ".paper")
old_link = scan(page)
page.click("Replace it")
login.wait("and withdraw the old certificate?")
login.type("yes")
replacement, new_link = wait_for_issued(page), scan(page)

# The longest certificate needs several transactions and pages, but only one answer.
page.go("#issue/S002")
page.click("Latin")
page.click("Issue")
login.wait("Certify 119 of 120 grades")
login.type("yes")
longest = wait_for_issued(page)
assert node.records("certificates")[longest]["parts"] > 6 and count_printed_pages(page, "longest") > 1
wait_for("final certificates", lambda: "2 valid" in node.cli("site", site.folder))
site.check(scan(page), "Genuine, partly shown")
assert "Latin A" in site.check(new_link, "Genuine")
site.check(old_link, "Withdrawn")
assert login.output.read_text().count(QUESTION) == 4

# Without the second witness, a correction does not become final.
witness.kill()
ANNA.submit(node, grade(1, "C001", "C"))
page.go("#issue/S001")
page.see("the grade in Latin is not final yet")
assert page.run("document.querySelector('aside .main').disabled")

# The command refuses these requests of a malicious page without a question.
login = Login(registrar.home, "--no-open", "--node", node.api)
token = call(node, "/v1/browser/enter", body={"code": login.link.rpartition("/")[2]})[1]["access_token"]
for body, reason in [
        ({"certificate": {"student": "S001"}}, "is not final yet"),
        ({"certificate": {"student": "S002", "input": "e30.e30"}}, "has only `student`"),
        ({"certificate": {"student": "S002", "courses": "C001"}}, "has only `student`"),
        ({"certificate": {"student": "S002", "courses": []}}, "needs 1 to 120 grades"),
        ({"certificate": {"student": "S001", "courses": ["D1"]}}, "has no grade"),
        ({"certificate": {"student": "S002", "replaces": replacement}}, "of the same student"),
        ({"actions": [{"action": "issue_certificate"}]}, "A page cannot submit")]:
    assert call(node, "/v1/browser/request", token, body)[0] == 200
    result = wait_for("the refusal", lambda: call(node, "/v1/browser/request", token)[1].get("result"))
    assert reason in result["refusal"], result
assert call(node, "/v1/browser/request", token, {"certificate": "e30.e30"})[0] == 400
assert QUESTION not in login.output.read_text()
