"""The pages of a university work in a closed network.  A stranger checks its certificate, but cannot ask the node."""
from browser.devtools import Browser
from browser.office import ANNA, IVO, Page, start_office
from browser.papers import WebSite, add_students, scan, submit_final, wait_for_issued
from harness import fetch, wait_for, wait_for_same_head

nodes = start_office("--closed")
add_students(nodes[0], {"C001": "Medieval History"}, {"Zoë Ünal": 1})
browser = Browser()
site = WebSite(browser)
submit_final(nodes[0], {"action": "set_certificate_site", "url": site.url, "name": "Ostervik University"})
wait_for_same_head(nodes)
wait_for("the private values", lambda: not nodes[1].status()["private"]["missing"])

page = Page(browser, nodes[1], "#sign-in")
page.sign_in(IVO)
for address, text in (("#students", "Zoë Ünal"), ("#courses/C001", "Zoë Ünal"), ("#members", ANNA.name),
                      ("#network/block/1", ANNA.name), ("#students/S001", "Medieval History")):
    page.go(address)
    page.see(text, "main")
page.go("#issue/S001")
page.see("Transcript of records", ".paper")
page.click("Issue")
wait_for_issued(page)
link = scan(page)

wait_for_same_head(nodes)
wait_for("the certificate", lambda: "1 valid" in nodes[0].cli("site", site.folder))
assert "Medieval History B" in site.check(link, "Genuine")
assert fetch(nodes[0].api + "/v1/state/certificates")[0] == 401
