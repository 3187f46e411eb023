"""The page of `jotchain setup` offers the templates, and asks for an organisation if one needs it."""
from browser.devtools import Browser
from browser.office import PASSPHRASE, Page
from browser.terminal import Setup

node = Setup("office", "--no-open")
page = Page(Browser(), node, node.address)
page.fill("Name of the network", "Laboratories")
assert page.run("((first) => first.checked && first.labels[0].innerText)(document.querySelector('[name=template]'))"
                ).startswith("Your own spreadsheet")
page.click("Calibration laboratories")
page.fill("Name of the organisation", "Alpha Labs")
assert page.run("document.forms[0].short_id.value") == "alpha_labs"
page.fill("Short ID", "Alpha")
page.click("Make it and save the file")
page.see("Begin with a small letter")
page.check_accessibility("setup_template")
page.fill("Short ID", "alpha")
for label, text in ("Your name", "Ada Example"), ("Passphrase", PASSPHRASE), ("Repeat", PASSPHRASE):
    page.fill(label, text)
page.download("Make it and save the file")
page.click("Create the network")
page.see("Your network is ready")
node.api = (node.home / "api.url").read_text().strip()
wallets = {one["name"]: (one["organisation"], one["roles"]) for one in node.get("/v1/state/wallets").values()}
READS = ["reads_calibrations", "reads_calibrations_certificates", "reads_instruments"]
assert wallets == {"Ada Example": ("alpha", ["admin", "clerk", "officer", *READS, "reviewer"]),
                   "Node 1": ("alpha", ["miner", *READS, "witness"])}, wallets
