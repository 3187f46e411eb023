"""An office of a closed network issues, prints, replaces and withdraws certificates in the web application.  A stranger
cannot ask the node, but scans their codes and checks them on the static website after all nodes have stopped."""
# Threat: script-in-record
from browser.devtools import Browser
from harness import fetch, wait_for, wait_for_same_head
from browser.office import ANNA, INES, IVO, Page, start_office
from browser.papers import (
    WebSite, add_students, choose_logo, count_printed_pages, grade, scan, submit_final, wait_for_issued)

MARKUP = '<img src=x onerror="alert(1)"> & Co'
nodes = start_office("--closed", count=2)
courses = {"C001": "Medieval History", "C002": "Latin", "C003": "Archaeology"}
courses |= {f"C{number:03}": f"Sources and Methods of History {number}" for number in range(4, 41)}
add_students(nodes[0], courses, {"Zoë Ünal": 3, "Yan Li": 40, MARKUP: 1, "Noor Haddad": 0})
browser = Browser()
site = WebSite(browser)


def publish(count):
    """The first node writes the site, so the certificates must have reached it."""
    wait_for("the certificates", lambda: f"{count} valid" in nodes[0].cli("site", site.folder))


# An admin sets the address before the first certificate.  The node of this office does not mine.
wait_for_same_head(nodes)
wait_for("the private values", lambda: not nodes[1].status()["private"]["missing"])
page = Page(browser, nodes[1], "#certificates")
page.sign_in(ANNA)
page.see("No certificates yet")
page.see("Each certificate needs it. Set the address")
page.click("Set the address")
page.fill("Address", "javascript:alert(1)")
page.click("Save")
page.see("Write it like https://")
page.check_accessibility("site")
page.fill("Address", site.url)
choose_logo(page)
page.click("Save")
page.see(site.url, "main")

# A registrar issues a transcript, and a certificate with one grade.
page.sign_in(IVO)
for address, text in (("#issue/S004", "Nothing to certify yet"), ("#records/students", "Zoë Ünal"),
                      ("#records/courses/C001", "Medieval History"), ("#members", ANNA.name), ("#network/block/1", ANNA.name),
                      ("#records/students/S001", "Medieval History")):
    page.go(address)
    page.see(text, "main")
page.see("Certificate", ".head")
page.click("Certificate")
page.see("Transcript of records", ".paper")
page.check_accessibility("issue")
page.click("Issue")
transcript = wait_for_issued(page)
page.see("only if the university’s own website names the address", ".paper")
page.see("Website Not published yet")
page.see("C001 Medieval History B C002 Latin B C003 Archaeology B Date and signature", ".paper")
page.wait("the logo", "document.querySelector('.paper header img')?.naturalWidth > 0")
assert not page.run("!!document.querySelector('.paper .mark')")
page.check_accessibility("issued")
assert count_printed_pages(page, "transcript") == 1
old_link = scan(page)
assert old_link.startswith(site.url + "/#"), old_link

page.go("#issue/S001")
page.click("None")
page.click("Latin")
page.click("Issue")
wait_for_issued(page)
assert "Medieval History" not in page.text(".paper")
single = scan(page)

# Several transcripts are printed together.  40 grades fit on one page.
several = []
for key in "S002", "S003":
    page.go(f"#issue/{key}")
    page.click("Issue")
    several.append(wait_for_issued(page))
page.go("#certificates/" + "/".join(several))
page.see(MARKUP, ".paper")
page.check_accessibility("several")
assert count_printed_pages(page, "several") == 2 and not page.run("!!document.querySelector('main img:not(.paper header > *)')")
assert len(nodes[0].records("certificates")) == 4
long_link = scan(page)
publish(4)
assert fetch(nodes[0].api + "/v1/state/certificates")[0] == 401

# A withdrawal reaches the website with its next update.
page.go("#certificates")
page.click(MARKUP)
page.see("Can be checked")
withdrawn = scan(page)
page.click("Withdraw")
page.check_accessibility("withdraw")
page.click("Withdraw")
page.see("The website still shows it as genuine")
page.check_accessibility("withdrawn")
site.check(withdrawn, "Genuine")
submit_final(nodes[0], grade(1, "C001", "A"))
publish(2)
page.see("Anyone who checks it is told not to accept it.")

# A correction affects only the certificate that shows the grade.
site.check(old_link, "Out of date")
page.go("#certificates/outdated")
page.see("Zoë Ünal Transcript of records", "tbody")
page.check_accessibility("outdated_list")
page.click("Zoë Ünal")
page.see("Medieval History was corrected from B to A.")
page.check_accessibility("outdated")
page.click("Replace it")
page.see("Issued. The old one is withdrawn.")
new_link = scan(page)
publish(3)

# A teacher in another office sees the same list and the same paper, but cannot change them.
teacher = Page(browser, nodes[0], "#issue/S001")
teacher.sign_in(INES)
teacher.see("You cannot issue certificates")
teacher.go("#certificates")
teacher.see("Replaced", "tbody")
teacher.see("Yan Li", "tbody")
teacher.check_accessibility("list")
teacher.fill("Search by name", "zoe unal")
teacher.see("1–2 of 2")
teacher.go(f"#certificates/{transcript}")
teacher.see("Replaced by Ivo Petrov")
teacher.click("Show the new one")
teacher.see("Medieval History A", ".paper")
assert scan(teacher) == new_link and "Withdraw" not in teacher.text(".head")
assert not [text for text in page.complaints() if "Failed to load resource" not in text], page.complaints()

for node in nodes:
    node.kill()
page.see("No answer from the server")
assert scan(page) == new_link and count_printed_pages(page, "offline") == 1
assert "Medieval History A" in site.check(new_link, "Genuine")
assert "History 40 B" in site.check(long_link, "Genuine")
shown = site.check(single, "Genuine, partly shown")
assert "Zoë Ünal" in shown and "Latin B" in shown and "Medieval" not in shown, shown
for copy in old_link, withdrawn:
    site.check(copy, "Withdrawn")
