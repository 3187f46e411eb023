"""A laboratory issues, prints and withdraws calibration certificates in the web application.  A foreign library accepts
them, and refuses them after a withdrawal.  A customer scans the code, and checks it after the node has stopped."""
# Threat: forged-certificate, withdrawn-certificate, script-in-record
import hashlib
import json
import urllib.parse

from browser.attachments import attach, write_pdf
from browser.devtools import Browser
from browser.office import ANNA, INES, IVO, SCREENSHOTS, WEN, Page, npm
from browser.papers import WebSite, choose_logo, count_printed_pages, scan, wait_until_final
from harness import ENV, FOLDER, TESTS, Node, claims_of, wait_for
from jotchain.encoding import from_base64url
from laboratories import register_contract, sign_in

CUSTOMER = '<img src=x onerror="alert(1)"> Brewery'
READS = ["reads_calibrations", "reads_calibrations_certificates", "reads_instruments"]
PASS_READER = "reads_passes_certificates"
READINGS = [{"nominal": f"{grams}.000", "measured": f"{grams}.002"} for grams in (10, 100, 1000)]
# The network itself issues these.
PASSES = """collection passes singular pass { key id: string(1..9); photo?: file(1 MB); create, update by clerk; }
certificate "Pass" for passes { show id; issue by clerk; }"""
PHOTO = {"@file": 64 * "0", "size": 1, "sha256": 64 * "0", "type": "image/png", "name": "a.png", "key": 43 * "A"}
REFUSED = "Status is not valid"

ENV["TZ"] = "EET-2"  # The template takes this offset, at which its certificates expire.
node = Node(ANNA.home.name)
output = node.cli("network", "create", "--template", "calibration", "--closed", "--name", "Calibration Register",
                  "--founder", ANNA.name, "--single-admin", "--difficulty", 256, "--interval", 1)
node.start("--alone", "--api-rate", 0)
command = output.partition("with: jotchain organisation create ")[2].partition(" --home")[0]
node.cli("organisation", "create", *["Alpha Labs" if word == "NAME" else word.replace("ID", "alpha")
                                     for word in command.split()])
wait_for("the reader", lambda: (values := node.get("/v1/status", signed_in=True).get("private", {})).get("is_current")
         and len(values["reads"]) == len(READS))
anna = sign_in(node, ANNA)
browser = Browser()
site = WebSite(browser)


def run_step(step: str, **arguments: object) -> list:
    return npm.node("record_certificate_cases.cjs", step=step, url=node.api, **arguments)


def verify_elsewhere(*credentials: str, **options: int) -> list:
    return npm.node("sd_jwt_vc_verify.cjs", issuer=site.url, credentials=credentials, **options)


def publish(*options: object) -> dict:
    return json.loads(node.cli("site", site.folder, "--json", *options))


def enlist(person: object, organisation: str, post: str = "staff") -> str:
    return person.registration_request(person.name, node.network, organisation=organisation, post=post)


def issue(*keys: str, revision: int) -> None:
    sign_in(node, IVO).submit_and_follow(
        *({"action": "sign_calibration_checked", "id": key, "revision": revision} for key in keys))
    anna.submit_and_follow(*({"action": "issue", "calibration": key} for key in keys))


# Ivo checks and publishes for Alpha.  Ines has no role there, and Wen is a clerk of a competitor.
anna.submit_and_follow(
    {"action": "staff.add", "token": enlist(IVO, "alpha"), "roles": sorted(["publisher", "reviewer", *READS])},
    {"action": "staff.add", "token": enlist(INES, "alpha"), "roles": []},
    {"action": "organisation.create", "id": "beta", "name": "Beta Metrology", "roles": ["clerk"],
     "token": enlist(WEN, "beta", "first_manager")})
sign_in(node, WEN).submit_and_follow({"action": "staff.set_roles", "wallet": WEN.id, "give": ["clerk"], "take": []})
anna.submit_and_follow(
    *({"action": "create_instrument", "record": {"id": key, "manufacturer": "Acme Scales", "serial": f"AS-{key}",
                                                 "customer": name}}
      for key, name in (("A1", CUSTOMER), ("A2", "Dairy"))),
    *({"action": "create_calibration", "record": {"id": key, "instrument": of, "valid_until": "2090-03-01", "unit": "g",
                                                  "readings": READINGS}}
      for key, of in (("C1", "A1"), ("C2", "A1"), ("C3", "A1"), ("C4", "A2"))))
issue("C2", "C3", "C4", revision=1)
assert "set_calibration_site" in node.cli("site", site.folder, code=1)

# The clerk sets up the site.  A draft gets no certificate.
page = Page(browser, node, "#sign-in")
page.sign_in(ANNA)
page.go("#records/calibrations/C1")
page.see("Calibration certificate", ".head .buttons")
assert "certificates" not in page.text(".side") and "Certify" not in page.text()
page.click("Calibration certificate")
page.see("Its record is not in a state that can be certified.")
page.click("Set the address")
page.fill("Address", site.url)
page.choose_file(TESTS / "browser/workshop.jot", "dialog input[type=file]")
page.see("is no picture")
choose_logo(page)
page.check_accessibility("certified_site")
page.click("Save")
page.see_no("The address of the website is not set yet.")

# The clerk attaches a private PDF, and issues the calibration and its certificate.
pdf = write_pdf("Report for Brewery.pdf")
report = {"name": pdf.name, "sha256": hashlib.sha256(pdf.read_bytes()).hexdigest()}
page.go("#records/calibrations/C1")
page.click("Correct")
attach(page, "Report", pdf)
page.click("Save")
page.see(pdf.name, ".members")
issue("C1", revision=2)
page.see("Calibration certificate", ".head .buttons")
page.click("Calibration certificate")
page.see(f"Customer {CUSTOMER}", ".paper")
assert "Instrument:" not in page.text(".paper")
page.see(f"Report {pdf.name} SHA-256 {report['sha256']}", ".paper")
page.check_accessibility("certified_issue")
page.click("Issue")
page.see("Print it, or send its link.")
page.see("Alpha Labs Calibration certificate Calibration C1", ".paper")
page.wait("the logo", "document.querySelector('.paper header img')?.naturalWidth > 0")
page.check_accessibility("certified_issued")
assert count_printed_pages(page, "certified") == 1
address, link = page.run("location.hash"), scan(page)
withdrawn, ended, erased = run_step("issue", collection="calibrations", keys=["C2", "C3", "C4"])
wait_until_final(node, anna)

# The site has no secret, and a second run changes nothing.
assert publish()["issued"] == 4
assert (again := publish()) == {"issued": 4, "outdated": 0, "withdrawn": 0, "written": 0, "deleted": 0}, again
page.see("Can be checked")
everything = "".join(file.name + file.read_text() for file in site.folder.glob("*.*") if file.is_file())
assert not any(secret in everything for secret in ("Brewery", link[-43:]))
first, *others = run_step("open", address=site.url, links=[link, withdrawn["link"], ended["link"], erased["link"]])
values, *rest = verify_elsewhere(first, *others)
assert rest == [one["values"] for one in (withdrawn, ended, erased)], rest
assert (values["instrument.customer"], values["readings"], values["report"]) == (CUSTOMER, READINGS, report)
disclosed = [json.loads(from_base64url(one))[1] for one in claims_of(first)["ledger_proof"].split("~")[1:-1]]
assert len(disclosed) == 2 and CUSTOMER in disclosed, "the other one is the hash of the values, not the file's key"
assert "expired" in verify_elsewhere(first, currentDate=claims_of(first)["exp"] + 1)[0]
forgeries = run_step("forge", address=site.url, credential=first, strangers=[INES.file.stem, WEN.file.stem])

for person in IVO, INES, WEN:
    node.cli("wallet", "import", person.file, "--wallet", person.file.stem)

# A competitor cannot write this site, and a wallet without a role cannot sign.
for person, refusal in (WEN, "is not set yet"), (INES, "may not sign"):
    assert refusal in node.cli("site", site.folder, "--wallet", person.file.stem, code=1)

# A withdrawal, a condition that ends, and an erasure reach the status list.  A renamed member and a value that is
# submitted again do not.  Another wallet can publish.
page.go("#certified/calibrations/" + urllib.parse.quote(withdrawn["id"]))
page.click("Withdraw")
page.see("This cannot be undone.")
page.click("Withdraw")
page.see("The website still shows it as genuine")
anna.submit_and_follow(
    {"action": "withdraw", "calibration": "C3", "reason": "Drift"},
    {"action": "erase_instrument", "id": "A2", "erased": ["customer"]},
    # The client cannot read revision 2 yet, so it submits the customer again.
    *({"action": "update_instrument", "revision": revision, "record": {
        "id": "A1", "manufacturer": "Acme Scales", "serial": "AS-A1", "customer": CUSTOMER, "location": "Hall 2"}}
      for revision in (1, 2)))
source = (TESTS.parent / "contracts/calibration/calibration.jot").read_text().partition("\ntest ")[0]
register_contract(node, source.replace("version 4", "version 5").replace("manufacturer", "maker").replace(
    "maker: string(1..60);", "maker: string(1..60) was manufacturer;") + PASSES + 'utc_offset "+02:00";')
wait_until_final(node, anna)
assert publish("--wallet", IVO.file.stem) | {"written": 0} == {
    "issued": 3, "outdated": 2, "withdrawn": 1, "written": 0, "deleted": 3}
assert verify_elsewhere(first, *others) == [values, REFUSED, REFUSED, REFUSED]
# A node that is behind the directory makes no certificate valid again.
listed = site.folder / "outdated.json"
present = listed.read_text()
listed.write_text(json.dumps({"block": 10 ** 9, "outdated": [claims_of(first)["jti"], ended["id"], erased["id"]]}))
publish()
assert verify_elsewhere(first) == [REFUSED]
listed.write_text(present)
publish("--wallet", IVO.file.stem)
page.go("#certified/calibrations")
page.wait("the states", "[...document.querySelectorAll('tbody .pill')].map((e) => e.innerText).join() === "
                        "'Out of date,Out of date,Withdrawn,Valid'")
page.check_accessibility("certified_list")
page.click("Select all on this page")
page.click("Open for printing")
page.see("Left out, because they are not valid: 3.")
assert count_printed_pages(page, "certified_several") == 1
page.go("#certified/calibrations/outdated")
page.wait("the certificates that are out of date",
          "[...document.querySelectorAll('tbody a')].map((e) => e.innerText).sort().join() === 'C3,C4'")
page.click("C4")
page.click("Replace it")
page.see("Print it, or send its link.")
assert "Customer" not in page.text(".paper")
replaced = scan(page)

# Another kind shares the site.  A record that has the key of a file gets no certificate.
anna.submit_and_follow({"action": "organisation.grant", "organisation": "alpha", "give": [PASS_READER], "take": []})
anna.submit_and_follow(
    *({"action": "staff.set_roles", "wallet": one.id, "give": [PASS_READER], "take": []} for one in (ANNA, IVO)),
    {"action": "set_pass_site", "url": site.url, "name": "Gate"},
    *({"action": "create_pass", "record": {"id": key}} for key in ("P1", "P2")))
plain, with_key = run_step("issue", collection="passes", keys=["P1", "P2"])
anna.submit_and_follow({"action": "update_pass", "record": {"id": "P2", "photo": PHOTO}, "revision": 1})
assert "would reveal the key of a file" in run_step("refuse", collection="passes", key="P2")

# When a key may no longer sign, the site drops it and signs its certificates again.
anna.submit_and_follow({"action": "staff.set_roles", "wallet": ANNA.id, "give": [], "take": ["clerk"]})
wait_until_final(node, anna)
assert publish("--wallet", IVO.file.stem)["issued"] == 4
assert anna.record("passes_sites", "site")["published"]["left_out"] == [with_key["id"]]
[again] = run_step("open", address=site.url, links=[link])
assert verify_elsewhere(first, again) == ["unknown key", values]
page.go("#settings")
page.click("Deutsch")
page.go(address)
page.see("Kalibrierschein Kalibrierung C1 Hersteller Acme Scales", ".paper")
page.see("1.000,002", ".paper")
page.check_accessibility("certified_german")
assert not [text for text in page.complaints() if "Failed to load resource" not in text], page.complaints()

node.kill()
shown = site.check(link, "Genuine")
assert "Alpha Labs issued this certificate" in shown and CUSTOMER in shown and "1,000.002" in shown, shown
assert site.tab.run("[...document.images].map((one) => one.naturalWidth > 0)") == [True]
if SCREENSHOTS:
    site.tab.screenshot(f"{SCREENSHOTS}/certified_check.png")
assert report["sha256"] in shown
site.check(replaced, "Genuine")
assert "Gate issued this certificate" in site.check(plain["link"], "Genuine")
site.check(with_key["link"], "Not on the list")
site.check(withdrawn["link"], "Withdrawn")
site.check(ended["link"], "Out of date")
file = FOLDER / "certificate.jwt"
for text, verdict in ((first, "Genuine"), (others[0], "Withdrawn"), (others[1], "Out of date"),
                      (forgeries[0], "Not genuine")):
    file.write_text(text + "\r\n")
    site.check(file, verdict)
site.tab.call("Page.addScriptToEvaluateOnNewDocument", source=f"Date.now = () => {claims_of(first)['exp']}000")
assert "It was valid until 1 Mar 2090." in site.check(link, "Expired")
