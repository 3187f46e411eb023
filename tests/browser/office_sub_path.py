"""nginx serves the application under /ledger/, with the settings of INSTALLING.md.  No request leaves that path."""
import re

from browser.devtools import Browser
from browser.office import ANNA, Page, create_office
from browser.terminal import Login
from harness import TESTS
from nginx import Nginx

node, nginx = create_office("proxied"), Nginx()
node.start("--alone", "--api-rate", 0, "--api-origin", nginx.api)
location = re.search(r"location /ledger/ \{.*?\}", (TESTS.parent / "docs/INSTALLING.md").read_text(), re.S)[0]
nginx.start(location.replace("http://127.0.0.1:8001", node.api) + " location / { return 404; }")
nginx.api += "/ledger"
assert "Leave out the path" in node.cli("config", "check", "--api-origin", nginx.api, code=2)

page = Page(Browser(), nginx)
page.sign_in(ANNA)
page.go("#students")
page.click("Add a student")
page.fill("Name", "Pilar Ivanova")
page.fill("Department", "Law")
page.click("Save")
page.see("added this record")
page.go("#students")
page.see("Pilar Ivanova", "table")
assert page.download("Export for Excel").read_bytes().startswith(b"PK")
page.go("#members")
page.click("Invite a colleague")
page.see(nginx.api + "/#welcome/join", "dialog")

for link, title in (".side a[href^=docs]", "Documentation"), ("main a[href^=KEYS]", "Keys"), ("nav a", "proxied"):
    page.open(page.wait(link, f"document.querySelector({link!r})?.href"))
    page.wait(title, f"document.title.includes({title!r}) && document.readyState === 'complete'")
assert all(url.startswith((nginx.api + "/", "data:", "blob:")) for url in page.requested()), page.requested()

page.open(Login(ANNA.home, "--node", nginx.api, "--no-open").link)
page.see(ANNA.name, ".me")
