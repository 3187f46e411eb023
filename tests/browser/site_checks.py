"""`jotchain site` publishes certificates.  Its page gives each verdict without a node, and also as a saved file.  Other
libraries verify the credentials."""
# Threat: forged-certificate, withdrawn-certificate, hostile-certificate-record
import functools
import http.server
import json
import subprocess
import threading
import types
import uuid
import xml.etree.ElementTree
import zlib

from browser.devtools import Browser, Tab
from harness import ENV, FOLDER, JOTCHAIN, claims_of, wait_for
from jotchain.encoding import from_base64url
from browser.office import ANNA, INES, IVO, OFFICES, WEN, Page, npm, start_office
from saved_files import send_in_mails

SITE = FOLDER / "www/check"
MARKUP = '"></script><img src=x onerror=alert(1)>'
COURSES = [f"C{number:03}" for number in range(1, 41)]
TITLES = ["Medieval History", "Linear Algebra", "Statistics"] + COURSES[3:]


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(QuietHandler, directory=SITE.parent))
threading.Thread(target=server.serve_forever, daemon=True).start()
address = f"http://127.0.0.1:{server.server_port}/check"
node, other = nodes = start_office(count=2)
browser = Browser()


def run_step(step, **arguments):
    return npm.node("certificate_cases.cjs", step=step, url=node.api, **arguments)


def wait_until_final(answer):
    wait_for("finality", lambda: node.get(f"/v1/transactions/{answer['id']}")["final"])


def issue(**requests):
    made = run_step("issue", requests=requests)
    for sent in filter(None, (one.get("transaction") for one in made.values())):
        wait_for("the block", lambda: node.get(f"/v1/transactions/{sent}")["status"] == "in_block")
    return made.values()


def publish(*options):
    return json.loads(node.cli("site", SITE, "--json", *options))


def read_warnings(directory=SITE):
    return subprocess.run([JOTCHAIN, "site", directory, "--no-record", "--home", node.home], env=ENV, check=True,
                          capture_output=True, text=True).stderr


def list_files():
    return {file.name: file.stat().st_mtime_ns for file in SITE.iterdir()}


def student(key, name, action="register_student", department="History"):
    return {"action": action, "student": {"id": key, "name": name, "born": "2004-02-29", "department": department}}


def grade(key, course, value):
    return {"action": "issue_grade", "course": course, "student": key, "grade": value}


def enter_failed_grade():
    """Returns the time of its block."""
    IVO.submit(node, grade("S1", "C004", "F"))
    return node.get("/v1/history/grades/C004%2FS1")["versions"][0]["iat"]


def withdrawal(certificate):
    return {"action": "withdraw_certificate", "id": certificate["id"]}


assert "set_certificate_site" in node.cli("site", SITE, code=1)
ANNA.submit(node, {"action": "set_certificate_site", "url": address + "/", "name": MARKUP})
assert "Choose a new or empty directory" in node.cli("site", FOLDER, code=2)
assert publish("--no-record")["issued"] == 0 and MARKUP not in (SITE / "index.html").read_text()
ANNA.submit(node, {"action": "set_certificate_site", "url": address, "name": "Ostervik University"},
            {"action": "revoke_wallet", "wallet": WEN.id})
IVO.submit(node, student("S1", "Zoë Ünal"), student("S2", "Yan Li"), student("S3", MARKUP),
           *({"action": "add_course", "course": {"id": key, "name": name, "department": "History"}}
             for key, name in zip(COURSES, TITLES)))
seats = [("S1", one) for one in COURSES[:3]] + [("S2", one) for one in COURSES[:2]] + [("S3", one) for one in COURSES]
IVO.submit(node, *({"action": "enrol_student", "course": course, "student": key} for key, course in seats))
wait_until_final(INES.submit(node, *(grade(key, course, "B") for key, course in seats)))

one_grade = {"student": "S1", "courses": ["C001"]}
transcript, long, withdrawn, corrected, erased, unsent = issue(
    transcript={"student": "S1"}, long={"student": "S3"}, withdrawn=one_grade,
    corrected={"student": "S2", "courses": ["C001"]}, erased={"student": "S2", "courses": ["C002"]}, unsent=one_grade)
print("Bytes with 1, 3 and 40 grades:", [len(one["credential"]) for one in (withdrawn, transcript, long)])
assert len(long["transactions"]) > 1
disclosures = claims_of(withdrawn["credential"])["ledgerProof"].split("~")[1:-1]
assert [json.loads(from_base64url(one))[1] for one in disclosures] == ["Zoë Ünal", "B"]

# A second run changes neither a file nor the ledger.  The host sees no secret.
assert publish()["issued"] == 5
(SITE / "key-facts.json").write_text("This file belongs to the operator.")
files, record = list_files(), node.get("/v1/state/certificate_site/site")
assert record["published"]["height"] >= node.get(f"/v1/transactions/{erased['transaction']}")["height"]
assert publish() == {"issued": 5, "outdated": 0, "withdrawn": 0, "written": 0, "deleted": 0}
assert (files, record) == (list_files(), node.get("/v1/state/certificate_site/site"))
everything = "".join(file.name + file.read_text() for file in SITE.iterdir())
assert not any(secret in everything for secret in ("Zoë", transcript["credential"][-40:], transcript["link"][-43:]))

# The next certificate begins with a pin, and replaces another certificate.
pin = json.loads(node.cli("network", "pin", "--json"))["pin"]
ANNA.submit(node, {"action": "set_certificate_pins", "pins": [pin]})
[part] = issue(part=one_grade | {"replaces": withdrawn["id"]})
assert claims_of(claims_of(claims_of(part["credential"])["ledgerProof"])["start"]["block"])["height"] == pin["height"]
forgeries = run_step("forge", certificate=withdrawn, listed=transcript["id"])
drafts = run_step("draft", requests=[{"student": "S2"}] * 6 + [one_grade | {"gradesRecorded": 1}] * 2 + [{"student": "S1"}])

# Only a changed value makes a certificate out of date, not a new digest.
IVO.submit(node, student("S1", "Zoë Ünal", "update_student", "Law"), grade("S1", "C001", "B"), grade("S2", "C001", "A"),
           {"action": "erase_grade", "course": "C002", "student": "S2"})
assert run_step("findOutdated") == {corrected["id"]: [{"course": "C001", "then": "B", "now": "A"}],
                                    erased["id"]: [{"course": "C002", "then": "B"}]}
assert publish() | {"written": 0} == {"issued": 5, "outdated": 2, "withdrawn": 1, "written": 0, "deleted": 1}
assert node.get("/v1/state/certificate_site/site")["published"]["height"] > record["published"]["height"]

# Another office writes the same site.
wait_for("the same block", lambda: other.head() == node.head())
for name in "certificates", "students", "grades":
    wait_for(name, lambda: "not_delivered" not in json.dumps(other.get(f"/v1/private/{name}", signed_in=True)))
assert "0 written, 0 deleted" in other.cli("site", SITE, "--no-record")

# Hostile records neither choose files nor stop the publication.  Their withdrawal deletes no other files.
copy = transcript["transactions"][0][0]["certificate"]
hostile = [copy | {"id": uuid.uuid4().urn} | change for change in (
    {}, {"file": "../../../../index.html"}, {"student": "\n&" + "€" * 30, "courses": ["€" * 32] * 3},
    {"id": "../ü" + "x" * 41}, {"kid": "../" * 14 + "x"}, {"kid": ANNA.id}, {"key": "!" * 43}, {"key": []},
    {"shows": None}, {"credential": [None], "parts": 1}, {"courses": ["C001"]}, {"parts": 64})]
files = list_files()
for start in range(0, len(hostile), 3):
    IVO.submit(node, *({"action": "issue_certificate", "certificate": one} for one in hostile[start:start + 3]))
assert publish("--no-record")["issued"] == 5 and list_files() == files
assert corrected["id"] in run_step("findOutdated")
IVO.submit(node, *map(withdrawal, hostile))
assert publish("--no-record")["deleted"] == 0 and list_files().keys() == files.keys()
assert all(list_files()[name] == files[name] for name in files if name.startswith(("certificate-", "key-", "index")))

# A record cannot contradict its credential.  A transcript cannot omit a grade, not even with a proof from before it.
# The transcript that was issued before this grade stays genuine.
IVO.submit(node, {"action": "enrol_student", "course": "C004", "student": "S1"})
graded_at = enter_failed_grade()
wait_for("a block of a later second", lambda: enter_failed_grade() > graded_at)
changes = ({"shows": {"name": "Yan Li", "grades": ["A", "B"]}}, {"student": "S1"}, {"proven": 10**9}, {"kid": ANNA.id},
           {"key": "!" * 43}, {"file": []}, {"transcript": False}, {}, {})
false = [one["transactions"][0][0]["certificate"] | change for one, change in zip(drafts, changes, strict=True)]
for start in range(0, len(false), 3):
    IVO.submit(node, *({"action": "issue_certificate", "certificate": one} for one in false[start:start + 3]))
warnings = read_warnings()
assert [warnings.count(text) for text in ("left out", "differs from its record", "more grades")] == [9, 4, 2], warnings
office = Page(browser, node, "#certificates")
office.see("Certificates show names and grades")
office.check_accessibility("locked")
office.sign_in(IVO)
office.go("#certificates/" + false[0]["id"])
office.see("The record differs from its credential.")
assert publish()["issued"] == 5
office.go("#certificates")
office.wait("the states", "document.querySelector('tbody')?.innerText.match(/Not valid/g)?.length === 9")
office.go("#certificates/" + false[3]["id"])
office.see("The website has not accepted this certificate.")
assert "Can be checked" not in office.text()
office.open("about:blank")

# A false pin is not published, and does not delay a withdrawal.
ANNA.submit(node, {"action": "set_certificate_pins", "pins": [pin, pin | {"id": "0" * 64}]}, *map(withdrawal, false[1:]))
assert "is not a final block" in read_warnings() and json.loads((SITE / "site.json").read_text())["pins"] == [pin]
assert false[1]["id"] in (SITE / "withdrawn.json").read_text()

# A node that is behind cannot undo a withdrawal, and a node without the role cannot empty the site.
present = (SITE / "withdrawn.json").read_text()
(SITE / "withdrawn.json").write_text(present.replace(withdrawn["id"], unsent["id"]))
assert "but this node does not" in read_warnings()
assert unsent["id"] in (SITE / "withdrawn.json").read_text()
(SITE / "withdrawn.json").write_text(present)
ANNA.submit(node, {"action": "set_roles", "wallet": OFFICES[0].id, "give": [], "take": ["reads_certificates"]},
            withdrawal(false[0]))
wait_for("the roles", lambda: "reads_certificates" not in other.get(f"/v1/wallets/{OFFICES[0].id}")["roles"])
assert "reads_certificates" in other.cli("site", SITE, "--no-record", code=1) and list_files().keys() == files.keys()
assert false[0]["id"] in (SITE / "withdrawn.json").read_text()

Tab(browser, 20, 20).screenshot(FOLDER / "blank.png", whole=False)
opened = run_step("open", id=transcript["id"], png=list((FOLDER / "blank.png").read_bytes()))
png = bytes(opened["png"])
chunk_end = 41 + int.from_bytes(png[33:37])
assert opened["link"] == transcript["link"] and png[chunk_end:].startswith(zlib.crc32(png[37:chunk_end]).to_bytes(4))

# A revoked key stays on a site until all of its certificates are withdrawn.
later = FOLDER / "later"
ANNA.submit(node, {"action": "revoke_wallet", "wallet": IVO.id})
assert f"{IVO.id} is revoked or replaced, and has signed 5" in read_warnings(later)
assert (later / f"key-{IVO.id}.json").exists()
ANNA.submit(node, *map(withdrawal, (transcript, long, corrected, erased, part)))
assert "6 deleted" in node.cli("site", later, "--no-record") and not list(later.glob("key-*"))

for one in nodes:
    one.kill()

credentials = [one["credential"] for one in (part, transcript, long, withdrawn)] + forgeries["forged"][:1]
results = npm.node("open_badge_verify.cjs", credentials=credentials)
assert results == [["B"], ["B"] * 3, ["B"] * 40, "revoked", "signature verification failed"], results


def expect(verdict, start_check):
    page.run("document.querySelector('.verdict')?.remove()")
    start_check()
    shown = page.wait("the verdict", "document.querySelector('.verdict h1')?.innerText")
    assert shown == verdict, page.text()


def scan(link, verdict):
    expect(verdict, lambda: page.go(link[link.index("#"):]))


def drop(content, verdict):
    file = FOLDER / uuid.uuid4().hex
    file.write_bytes(content if isinstance(content, bytes) else content.encode())
    expect(verdict, lambda: page.choose_file(file))


page = Page(browser, types.SimpleNamespace(api=address), "")
page.see(f"Make sure that its address, 127.0.0.1:{server.server_port}/check, is")
page.check_accessibility("check")
saved_page = page.download("Save this page")
for certificate, verdict in ((transcript, "Genuine"), (part, "Genuine, partly shown"), (corrected, "Out of date"),
                             (withdrawn, "Withdrawn")):
    drop(certificate["credential"] + "\n", verdict)
    scan(certificate["link"], verdict)
    page.click("How we know")
    page.check_accessibility("check_" + verdict.split()[-1].lower())
assert "Zoë" not in page.text()
drop(png, "Genuine")
page.see("Zoë Ünal Student S1, History C001 Medieval History B C002 Linear Algebra B C003 Statistics B")

scan(long["link"], "Genuine")
assert page.text(".holder h2") == MARKUP and not page.run("document.images.length")
assert page.download("Save as a file").read_text() == long["credential"]
picture = page.download("Save as a picture").read_bytes()
lines = xml.etree.ElementTree.fromstring(picture).itertext()  # a long name has several
assert MARKUP in " ".join(" ".join(lines).split())
drop(picture, "Genuine")

for saved in send_in_mails(transcript["credential"]).values():
    drop(saved, "Genuine")
scan(transcript["link"][:-20] + "%20" + transcript["link"][-20:] + "%3E.", "Genuine")
drop("a" * (9 << 20), "File too large")

for forged in forgeries["forged"]:
    drop(forged, "Not genuine")
    assert "Zoë" not in page.text()
for unlisted in (*forgeries["signed_again"], unsent["credential"]):
    drop(unlisted, "Not on the list")
drop(forgeries["foreign"], "From another issuer")
for paper in "%PDF-1.4\n", b"\xff\xd8\xff\xe0", png[:100]:
    drop(paper, "Scan the code on it")
for junk in "", "a.b.c":
    drop(junk, "Not a certificate")
scan(transcript["link"][:-43] + "A" * 43, "Not genuine")
scan("#../../secret", "Not a certificate")
assert not page.complaints(), page.complaints()
assert all(url.startswith((address, "data:", "blob:")) for url in page.requested())
scan(unsent["link"], "Not on the list")
page.click("Deutsch")
scan(transcript["link"], "Echt")
page.check_accessibility("check_german")
page.size(375, 667)
page.see("auf ihrer eigenen Website", ".note")
assert page.run("document.querySelector('.note').getBoundingClientRect().bottom + scrollY < innerHeight")
page.click("English")

# Without the lists, no certificate is genuine.
(SITE / "withdrawn.json").unlink()
drop(withdrawn["credential"], "Withdrawal not checked")
server.shutdown()
server.server_close()
scan(transcript["link"], "Not checked")
page = Page(browser, types.SimpleNamespace(api=saved_page.parent.as_uri()), saved_page.name)
drop(forgeries["forged"][1], "Not genuine")
drop(part["credential"], "Withdrawal not checked")
page.see("Zoë Ünal")
page.check_accessibility("check_saved")
assert not page.complaints(), page.complaints()
