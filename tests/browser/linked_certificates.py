"""A registrar issues and withdraws a transcript of 120 private grades in a closed network.  A foreign library follows
both.  The check page computes what the student's record shows, and refuses falsified rows."""
import copy
import json

from browser.devtools import Browser
from browser.office import ANNA, SCREENSHOTS, Page, npm
from browser.papers import WebSite, count_printed_pages, scan, wait_until_final
from harness import FOLDER, Node, claims_of, wait_for
from laboratories import register_contract, sign_in

ROWS = 'by student where state == "final" && attempt <= 2'
# Together these use each operation that a certificate can have.
FORMULAS = {
    "credits": f"sum(results.earned {ROWS})",
    "average": f"if_error(sum(results.weighted {ROWS}) / credits, none)",
    "mean": f"average(results.grade {ROWS} && grade <= 4.0)",
    "best": f"min(results.grade {ROWS})",
    "spread": f"max(results.grade {ROWS}) - best",
    "odd": f'count(results {ROWS} && (course.name == "COURSE 2" || !(grade > 1.5) && grade != 1.3))',
    "rounded": "round(-best / 4, 2) + round_up(best / 7, 1) + round_down(abs(-999 * best), -1)",
    "rest": "mod(-best, 0.7) + floor(-best) + min(best, 3) * max(best, -1) + if(best < 1 || best >= 9, none, 1)",
}
SOURCE = """contract school version 1;
collection students title "{name}" { key id: string(1..32); name: private string(1..99); DERIVED create by clerk; }
collection courses { key id: string(1..32); name: string(1..99); credits: int default 5; create by clerk; }
collection results keep history {
    key course: ref courses; key student: ref students; key attempt: int(1..3);
    grade?: private decimal(1); remark?: private string; state: string("open", "final");
    derived earned = if(exists(grade) && grade <= 4.0, course.credits, 0);
    derived weighted = grade * earned;
    create, update, erase by clerk;
}
certificate "Transcript" for students { show name; LINKED issue by clerk; }
""".replace("DERIVED", "".join(f"derived {name} = {formula};" for name, formula in FORMULAS.items()))
LINKED = SOURCE.replace("version 1", "version 2").replace(
    "LINKED", f"show results {ROWS}: course.name, course.credits, attempt, grade; show {', '.join(FORMULAS)};")
GRADES = ["1.3", "2.7", "5.0", "1.0", "4.0", "3.3", "1.7"]
MARKUP = "<img src=x onerror=alert(1)>"

node = Node(ANNA.home.name)
(FOLDER / "school.jot").write_text(SOURCE.replace("LINKED", ""))
node.cli("network", "create", "--template", FOLDER / "school.jot", "--name", "School",
         "--founder", ANNA.name, "--single-admin", "--difficulty", 256, "--interval", 1)
node.start("--alone")
wait_for("the reader", lambda: node.get("/v1/status", signed_in=True).get("private", {}).get("is_current"))
anna, browser = sign_in(node, ANNA), Browser()
site = WebSite(browser)


def ask_library(step: str, **arguments: object) -> list:
    return npm.node("record_certificate_cases.cjs", step=step, url=node.api, address=site.url, collection="students",
                    **arguments)


def verify_elsewhere(credential: str) -> dict:
    return npm.node("sd_jwt_vc_verify.cjs", issuer=site.url, credentials=[credential])[0]


def publish() -> tuple[int, int]:
    """Returns how many certificates are issued, and how many of these are out of date."""
    wait_until_final(node, anna)
    summary = json.loads(node.cli("site", site.folder, "--json"))
    return summary["issued"], summary["outdated"]


def result(course: int, student: str, **others: object) -> dict:
    return {"action": "create_result", "record": {
        "course": f"C{course}", "student": student, "attempt": 1, "state": "final", "remark": "Not shown",
        "grade": GRADES[course % len(GRADES)], **others}}


# A certificate from before the declaration of rows stays valid.  Cy has no results.
anna.submit_and_follow(
    {"action": "set_student_site", "url": site.url, "name": "School"},
    *({"action": "create_student", "record": {"id": f"S{number}", "name": name}}
      for number, name in enumerate(("Ada", "Ben", "Cy"), 1)))
ask_library("issue", keys=["S3"])
register_contract(node, LINKED)
[empty] = ask_library("issue", keys=["S3"])
actions = [*({"action": "create_course", "record": {
    "id": f"C{number}", "name": f"Course {number or MARKUP}", "credits": 3 + number % 5}} for number in range(120)),
    *(result(number, "S1") for number in range(120)), result(2, "S1", attempt=2, state="open"),
    result(0, "S2"), result(1, "S2"), result(1, "S2", attempt=2, state="open"), result(1, "S2", attempt=3)]
for start in range(0, len(actions), 25):
    anna.submit_and_follow(*actions[start:start + 25])
derived = [{name: value for name, value in row["derived"].items() if value is not None}
           for row in anna.request("/v1/private/students")["records"]]
totals = f"Credits {derived[0]['credits']} Average {derived[0]['average']}"

page = Page(browser, node, "#sign-in")
page.sign_in(ANNA)
page.go("#certified/students/new/S1")
page.see(f"Course {MARKUP} 3 1 1.3 Course 1 4 1 2.7 Course 2 5 1 5.0", ".paper")
page.click("Issue")
page.see("Print it, or send its link.")
page.see(totals, ".paper")
page.check_accessibility("linked_issued")
assert count_printed_pages(page, "linked") <= 4
address, link = page.run("location.hash"), scan(page)
[short] = ask_library("issue", keys=["S2"])
links = [link, short["link"], empty["link"]]
# An issuer names a row twice, that of another student, and two that fail the condition.
STRANGE = ['["C0","S2",1]', '["C1","S1",1]', '["C1","S2",2]', '["C1","S2",3]']
chosen = ask_library("choose", record="S2", choices=[[STRANGE[0], key] for key in STRANGE])
assert all("grade" in row for one in chosen for row in one["values"]["results"]), chosen
assert publish() == (8, 4)

assert ask_library("check", links=links) == [["genuine", one] for one in derived]
transcript, second = ask_library("open", links=links[:2])
values = verify_elsewhere(transcript)
assert [row["grade"] for row in values["results"]] == (18 * GRADES)[:120], values
assert claims_of(transcript)["ledger_proof"].count("~") - 1 == 122, "it discloses the grades, the name and the hash"
shown = site.check(link, "Genuine")
assert totals in shown and MARKUP in shown and "cannot tell whether a row was left out" in shown, shown
if SCREENSHOTS:
    site.tab.screenshot(f"{SCREENSHOTS}/linked_check.png")

better, fewer = copy.deepcopy(values), copy.deepcopy(values)
better["results"][2]["grade"] = "1.0"
del fewer["results"][2]
forgeries = ask_library("resign", credential=transcript, cases=[{"values": better}, {"values": fewer}])
forgeries += ask_library("resign", credential=second, disclose=["grade", "name", "shows"], cases=[
    {**one, "records": [f"students_certificates/{one['jti']}", *(f"results/{key}" for key in STRANGE[1:])]}
    for one in chosen])
assert (reasons := [why for _, why in forgeries]) == [
    *2 * ["The credential differs from the ledger."], *4 * ["A row does not belong to the certificate."]], reasons
(FOLDER / "forged.jwt").write_text(forgeries[0][0])
site.check(FOLDER / "forged.jwt", "Not genuine")

# A new row and a renamed column change nothing, but a corrected grade does.  Row 121 prevents a new transcript.
anna.submit_and_follow(result(9, "S1", attempt=2),
                       result(1, "S2", grade="1.0") | {"action": "update_result", "revision": 1})
register_contract(node, LINKED.replace("version 2", "version 3").replace("grade", "mark").replace(
    "decimal(1);", "decimal(1) was grade;"))
assert publish() == (8, 5)
assert (verify_elsewhere(transcript), verify_elsewhere(second)) == (values, "Status is not valid")
assert "at most 120 linked rows" in ask_library("refuse", key="S1")
page.front()
page.go("#certified/students/new/S1")
page.see("It can show at most 120 rows")
page.go(f"#certified/students/{short['id']}")
page.click("Replace it")
page.see("Course 1 4 1 1.0 Credits 7 Average 1.13", ".paper")
replaced = scan(page)

page.go(address)
page.see(totals, ".paper")
page.click("Withdraw")
page.see("This cannot be undone.")
page.click("Withdraw")
page.see("The website still shows it as genuine")
assert publish() == (7, 4)
assert verify_elsewhere(transcript) == "Status is not valid"
site.check(link, "Withdrawn")
assert "Average 1.13" in site.check(replaced, "Genuine")
