"""The page shows private values and their history only while a reader is signed in.  It marks values that it cannot
show, and so does web/verify.html.  A name can neither imitate such a mark nor become HTML."""
# Threat: script-in-record
import atexit
import json
import re
import subprocess

from devtools import Browser, Tab
from harness import ENV, FOLDER, JOTCHAIN, TESTS, create_network, student, wait_for

IMAGE = "<img src=x onerror=window.hacked=1>"
node = create_network("Registry", 1, "--interval", "1", "--private-keep-seconds", "0")[0].start("--alone")
node.cli("submit", f"[{student(1, 'Ada Byron')},{student(2, 'private')},{student(3, IMAGE)}]")
tab = Tab(Browser())
tab.open(node.api + "/#record/students/S001")


def wait_for_names(*names):
    """Waits until the table shows these names.  Marks are in parentheses."""
    tab.wait(names, "[...document.querySelectorAll('[data-key=students] td:nth-child(2)')].map((cell) => "
             "cell.querySelector('.withheld') ? `(${cell.textContent})` : cell.textContent).join() === "
             + json.dumps(",".join(names)))


def wait_for_text(selector, text):
    tab.wait(text, f"document.querySelector('{selector}')?.textContent.includes({json.dumps(text)})")


wait_for_names(*["(private)"] * 3)
wait_for_text("#private-notes", "jotchain login --browser")
wait_for_text(".versions .withheld", "private")
wait_for_text("[data-key=private]", "grades, students")
assert not any("/v1/private" in url for url in tab.requested())

output = FOLDER / "login.txt"
login = subprocess.Popen([JOTCHAIN, "login", "--browser", "--no-open", "--home", node.home], env=ENV,
                         stdin=subprocess.PIPE, stdout=output.open("w"), stderr=subprocess.STDOUT)
atexit.register(login.kill)
tab.open(wait_for("the link", lambda: re.search(r"(http\S+#\S+)\s", output.read_text()))[1])
wait_for_names("Ada Byron", "private", IMAGE)
wait_for_text(".versions", '"Ada Byron"')
assert tab.run("document.querySelectorAll('img, #private-notes p').length") == 0

correction = student(1, "Ada Lovelace").replace("register_", "update_")
node.cli("submit", "--final", f'[{correction},{{"action":"erase_student","student":"S002"}}]')
wait_for_names("Ada Lovelace", "(none)", IMAGE)
wait_for_text(".versions li:first-child", '"Ada Lovelace"')
wait_for_text(".versions li:last-child .withheld", "deleted")

tab.run("document.querySelector('#sign-out').click()")
wait_for_names("(private)", "(none)", "(private)")
assert "Ada " not in tab.run("document.body.textContent")

proof = node.cli("proof", "students/S001", "students/S003", "--disclose", "students/S003/name")
tab.open((TESTS.parent / "web/verify.html").as_uri())
tab.wait("the page", "document.title === 'Verify a proof' && document.readyState === 'complete'")
tab.run(f"update(new Blob([{json.dumps(proof)}]), {{value: '{node.network}'}}, document.querySelector('#result'))")
wait_for_text("#result", f'"name": "{IMAGE}"')
assert tab.run("[...document.querySelectorAll('#result em, img')].map((e) => e.textContent)") == ["not disclosed"]
