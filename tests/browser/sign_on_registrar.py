"""A registrar without a wallet file does all that needs more than a transaction: certificates, files, proofs,
statements and the daily mail."""
from auditing.verifiers import expect_report
from browser.attachments import attach, write_pdf
from browser.devtools import Browser
from browser.office import ANNA, READS
from browser.papers import WebSite, add_students, scan, submit_final, wait_for_issued
from browser.sign_on import SignOnPage
from cases import run_tests
from harness import ENV, wait_for
from laboratories import register_contract
from mail_server import CERTIFICATE, MailServer
from sign_on import Office

CONTRACT = """contract letters version 1;
collection letters keep history 10 years {
    key id: string(1..9);
    scan: private file(1 MB);
    create, erase by registrar;
}
view "Letters to read" attention = letters;
"""
ADDRESS = "rita@example.org"
ROLES = sorted(["notary", "reads_letters", "registrar", *READS.split(",")])

server = MailServer()
ENV["SSL_CERT_FILE"] = str(CERTIFICATE)
office = Office("--sign-on-role", f"registrars={','.join(ROLES)}", *map(str, server.options()), template="university")
node = office.node
register_contract(node, CONTRACT)
node.cli("contract", "register", "notary")
office.manage({"action": "organisation.grant", "organisation": "alpha", "give": ROLES, "take": []},
              {"action": "staff.set_roles", "wallet": ANNA.id, "give": ROLES, "take": []})
wait_for("the reader", lambda: (values := node.get("/v1/status", signed_in=True)["private"])["is_current"]
         and {"certificates", "letters"} <= set(values["reads"]))
office.make_ready().provider.account("rita", name="Rita Roy", groups=["registrars"])
browser = Browser()
site = WebSite(browser)
page = SignOnPage(browser, node, "#sign-in")
page.sign_on("rita")
page.see("Rita Roy", ".me")
letter = write_pdf("Letter.pdf")


def test_a_certificate_says_that_the_node_has_signed() -> None:
    add_students(node, {"C001": "Latin"}, {"Yan Li": 1})
    submit_final(node, {"action": "set_certificate_site", "url": site.url, "name": "Ostervik University"})
    page.go("#issue/S001")
    page.see("Transcript of records", ".paper")
    page.click("Issue")
    wait_for_issued(page)
    link = scan(page)
    wait_for("the certificate to be final", lambda: node.cli("site", site.folder) and "Can be checked" in page.text())
    site.check(link, "Genuine")
    assert "server has signed for Rita Roy." in site.tab.run("document.querySelector('.proofs').textContent")
    page.front()


def test_a_private_file_and_its_statement() -> None:
    page.go("#records/letters")
    page.click("Add letter")
    page.fill("ID", "L1")
    attach(page, "Scan", letter)
    page.click("Save")
    page.see(letter.name, "tbody")
    page.wait_until_saved()
    page.click("Audit statement")
    page.click("Include private values")
    page.click("Include attached files")
    report = expect_report(page.download("Make audit statement"), node.network)
    assert report["collections"]["letters"]["held"]["changes"] == 1
    page.go("#records/letters/L1")
    assert page.download(f"Download: {letter.name}").read_bytes() == letter.read_bytes()


def test_a_notarised_file() -> None:
    page.go("#home")
    page.click("Notarise")
    page.choose_file(letter, "#notary-files")
    verdict = node.cli("verify", letter, "--proof", page.download("Save the proof"))
    assert "Rita Roy" in verdict and "signed by the organisation's node" in verdict


def test_the_daily_mail() -> None:
    page.go("#settings")
    page.fill("Mail address", ADDRESS)
    page.click("Send a code")
    page.fill("Code from the mail", server.take_code(ADDRESS))
    page.click("Confirm")
    assert "Letters to read: 1" in server.take(ADDRESS).get_content()


run_tests()
