"""screenshots.py JOTCHAIN DIR: takes the pictures for scripts/screenshots.  This is not a test."""
import json
import pathlib
import sys

from browser.devtools import Browser
from browser.explorer import Explorer, list_pages
from browser.office import ANNA, IVO, PASSPHRASE, WEN, Page, create_office
from browser.terminal import Setup
from harness import FOLDER, TESTS, wait_until_idle

OUT = pathlib.Path(sys.argv[2])
FACULTY = TESTS.parent / "contracts/faculty"


def import_sample(node):
    """Gives the node the records of `jotchain dev --sample`, whose own network has no real names."""
    for table in json.loads((FACULTY / "template.json").read_text())["sample"]:
        file = FOLDER / table["file"]
        file.write_text((FACULTY / "sample" / table["file"]).read_text().replace("{wallet}", ANNA.id))
        reason = ["--reason", "Sample data"] if table["action"].startswith("update_") else []
        node.cli("import", file, "--action", table["action"], *reason, "--yes")


def take(address, name=None):
    page.visit(f"#{address}")
    page.save_pictures(OUT / (name or address))
    missing.discard(address.split("/")[0])


def take_first_run(browser):
    setup = Setup("first-run", "--no-open", "--api-origin", "https://registry.example.edu")
    tab = Page(browser, setup, setup.address)
    tab.fill("Name of the network", "Ostervik University")
    tab.click("Faculty")
    for label, text in ("Your name", ANNA.name), ("Passphrase", PASSPHRASE), ("Repeat", PASSPHRASE):
        tab.fill(label, text)
    tab.save_pictures(OUT / "setup-form")
    tab.download("Make it")
    tab.save_pictures(OUT / "setup-confirm")
    tab.click("Create the network")
    tab.see("Your network is ready")
    tab.save_pictures(OUT / "setup-invite")


OUT.mkdir(parents=True, exist_ok=True)
wallets = [option for person in (IVO, WEN) for option in person.registration("registrar")]
node = create_office("Ostervik University", *wallets, template="faculty").start("--alone", "--api-rate", 0)
import_sample(node)
ANNA.submit(node, {"action": "set_roles", "wallet": IVO.id, "give": ["admin"], "take": []})
change = IVO.submit(node, {"action": "propose_change", "actions": [
    {"action": "set_roles", "wallet": WEN.id, "give": ["reads_students"], "take": []}]})["id"]
wait_until_idle([node])
result, token = (node.get(f"/v1/records/{name}?limit=1")["records"][0] for name in ("results", "nfts"))
student, course = result["value"]["student"], result["value"]["course"]

# A faculty has no transcripts of the template university.
page, missing = Explorer(Browser("--hide-scrollbars"), node), list_pages() - {"certificates", "issue", "views"}
take("welcome")
take("sign-in")
page.sign_in(ANNA)
details = {"students": "records/students", "student": f"records/students/{student}", "courses": "records/courses",
           "course": f"records/courses/{course}", "results": "records/results", "data": f"data/students/{student}",
           "issue": f"certified/students/new/{student}", "certificates": "certified/students",
           "record": f"records/nfts/{token['key']}", "function": "functions/register_student",
           "approval": f"approvals/{change}", "block": f"network/block/{token['height']}"}
for name, address in details.items():
    take(address, name)
for name in sorted(missing | {"functions", "approvals", "network"}):
    take(name)

take_first_run(page.browser)
print(f"The pictures are in {OUT}.")
