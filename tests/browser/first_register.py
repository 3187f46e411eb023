"""Walks through "Your first register" in docs/GETTING_STARTED.md, with its spreadsheet and its commands.  The buttons
and fields that the tutorial names must exist.  With TUTORIAL_PICTURES=DIR, the test saves the pictures of the page,
which scripts/screenshots does."""
import atexit
import base64
import os
import pathlib
import re
import shlex
import signal

from browser.devtools import Browser
from browser.office import PASSPHRASE, Page
from browser.terminal import Setup
from harness import FOLDER, TESTS, cache_passphrase_keys, jotchain, use_private_network

cache_passphrase_keys()
use_private_network()

TUTORIAL = (TESTS.parent / "docs/GETTING_STARTED.md").read_text()
PICTURES = os.environ.get("TUTORIAL_PICTURES")


def read_block(kind: str) -> str:
    (text,) = re.findall(rf"^```{kind}\n(.*?)^```$", TUTORIAL, re.M | re.S)
    return text


def read_commands(name: str) -> list[list[str]]:
    """Returns the arguments of each command in a block."""
    return [shlex.split(line.removeprefix("jotchain ")) for line in read_block(f"bash {name}").splitlines()]


def named(label: str) -> str:
    assert f"*{label}*" in TUTORIAL, f"The tutorial does not name *{label}*."
    return label


def take_picture(name: str, width: int, height: int) -> None:
    assert f"]({name}.webp)" in TUTORIAL, f"The tutorial does not show {name}.webp."
    if PICTURES:
        page.wait("the messages to disappear", "!document.querySelector('.toast p')")
        page.size(width, height)
        page.run("document.activeElement.blur(), scrollTo(0, 0)")
        picture = page.call("Page.captureScreenshot", format="webp", quality=70)["data"]
        pathlib.Path(PICTURES, f"{name}.webp").write_bytes(base64.b64decode(picture))


os.chdir(FOLDER)
spreadsheet = FOLDER / "Tools.csv"
spreadsheet.write_text(read_block("csv"))

(setup,) = read_commands("setup")
node = Setup("workshop", "--no-open", *setup[1:])
page = Page(Browser("--hide-scrollbars"), node, node.address)
page.fill(named("Name of the network"), "Berg Workshop")
page.click(named("Your own spreadsheet"))
for label, text in ("Your name", "Ada Berg"), ("Passphrase", PASSPHRASE), ("Repeat", PASSPHRASE):
    page.fill(label, text)
wallet = page.download(named("Make it and save the file"))
page.click(named("Create the network"))
page.see("Your network is ready")
node.api = (node.home / "api.url").read_text().strip()
assert node.api in TUTORIAL
page.click(named("Go to your office"))
page.see("Open your wallet")
page.fill("Passphrase", PASSPHRASE)
page.choose_file(wallet)
page.click(named("Sign in"))
page.see("Ada Berg", ".me")

page.click(named("New register"))
page.choose_file(spreadsheet)
page.see("Tools: ID", ".sentences")
page.click(named("Adjust"))
for column in "Name", "Location", "Inspected":
    page.click(f"{named('Not private')}: {column}")
page.see("Tools: ID, Name, Location, Inspected", ".sentences")
page.click(named("Adjust"))
take_picture("first_design", 1200, 900)
page.click(named("These columns will never be private"))
page.click(named("Create and import"))
page.see("The register is ready. Tools: 3 rows are saved.")

page.click(named("Tools"))
page.see("Zoë Ünal", "[role=grid]")
assert "second copy" not in page.text("main")
take_picture("first_list", 1200, 380)
page.click("T1")
page.click(named("Correct"))
page.fill(named("Location"), "Van 1")
page.click(named("Save"))
page.see("Van 1", ".facts")
page.see("Workshop", "main")
take_picture("first_record", 1200, 380)

output = "\n".join(node.cli(*arguments) for arguments in read_commands("proof"))
network = re.search(r"\b[0-9a-f]{64}\b", output)[0]

page.open((TESTS.parent / "web/verify.html").as_uri())
page.fill("Id of the network", network)
page.choose_file(FOLDER / "T1.proof", "#file")
for text in "Verified", "Van 1", "Zoë Ünal":
    page.see(text, "#result")
take_picture("first_proof", 1000, 900)
page.fill("Id of the network", ("1" if network[0] == "0" else "0") + network[1:])
page.see("Not verified", "#result")
assert jotchain("verify", "T1.proof", "--network", network).startswith("VERIFIED")

node.kill(signal.SIGINT)
restart = re.search(r"`jotchain (node .*?)`", TUTORIAL)[1]
atexit.register(node.cli, "stop")
node.cli(*restart.split(), "--detach")
assert "Van 1" in node.cli("state", "tools", "T1")
