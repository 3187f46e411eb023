"""The page shows private values and their history only while a reader is signed in.  It marks values that it cannot
show, and so does web/verify.html.  A name can neither imitate such a mark nor become HTML."""
# Threat: script-in-record
import atexit
import json
import re
import subprocess

from browser.devtools import Browser
from browser.explorer import Explorer
from harness import ENV, FOLDER, JOTCHAIN, TESTS, create_network, student, wait_for

IMAGE = "<img src=x onerror=window.hacked=1>"
node = create_network("Registry", 1, "--interval", "1", "--private-keep-seconds", "0")[0].start(
    "--alone", "--api-rate", 0)
node.cli("submit", f"[{student(1, 'Ada Byron')},{student(2, 'hidden')},{student(3, IMAGE)}]")
tab = Explorer(Browser(), node)


def wait_for_names(*names):
    """Waits until the table shows these names.  Marks are in parentheses."""
    tab.visit("#records/students")
    tab.expect("tbody th + td", list(names),
               "e.querySelector('.sealed')?.textContent.replace(/.+/, '($&)') ?? e.textContent")


def wait_for_text(selector, text):
    tab.wait(text, f"document.querySelector('{selector}')?.textContent.includes({json.dumps(text)})")


wait_for_names(*["(hidden)"] * 3)
tab.see("hidden from you. Sign in", ".note")
tab.visit("#records/students/S001")
tab.see("hidden", ".facts .sealed")
tab.visit("#network")
tab.see("grades, students")
assert not any("/v1/private" in url for url in tab.requested())

output = FOLDER / "login.txt"
login = subprocess.Popen([JOTCHAIN, "login", "--browser", "--no-open", "--home", node.home], env=ENV,
                         stdin=subprocess.PIPE, stdout=output.open("w"), stderr=subprocess.STDOUT)
atexit.register(login.kill)
tab.open(wait_for("the link", lambda: re.search(r"(http\S+#\S+)\s", output.read_text()))[1])
tab.see("founder", ".me")
wait_for_names("Ada Byron", "hidden", IMAGE)
assert not tab.each("img, .note[data-kind=lock]")
tab.visit("#records/students/S001")
tab.see("Ada Byron", ".facts")

correction = student(1, "Ada Lovelace").replace("register_", "update_")
node.cli("submit", "--final", f'[{correction},{{"action":"erase_student","student":"S002"}}]')
tab.see("Ada Lovelace", ".history ins")
tab.see("deleted", ".history del .sealed")
wait_for_names("Ada Lovelace", "(erased)", IMAGE)

tab.sign_out()
wait_for_names("(hidden)", "(erased)", "(hidden)")
tab.visit("#records/students/S001")
assert "Ada " not in tab.run("document.body.textContent")

proof = node.cli("proof", "students/S001", "students/S003", "--disclose", "students/S003/name")
tab.open((TESTS.parent / "web/verify.html").as_uri())
tab.wait("the page",
         "document.title === 'Verify a proof or an audit statement' && document.readyState === 'complete'")
tab.run(f"update(new Blob([{json.dumps(proof)}]), {{value: '{node.network}'}}, document.querySelector('#result'))")
wait_for_text("#result", f'"name": "{IMAGE}"')
assert tab.run("[...document.querySelectorAll('#result em, img')].map((e) => e.textContent)") == ["not disclosed"]
