"""`jotchain login --browser` signs in one page in Chromium.  The command shows each transaction of the page,
and signs it only if confirmed.  The page, the command and the operator can each end the session."""
# Threat: unwanted-signature, stolen-access-token
import json
import pathlib
import signal

from browser.devtools import Browser
from harness import ENV, FOLDER, clock_ahead, create_network, student, wait_for
from browser.office import Page
from signin import call
from browser.terminal import Login

node = create_network()[0].start("--alone")
tab = Page(Browser(), node)


def read_token():
    return tab.run("sessionStorage.token")


def sign_in(link):
    tab.open(link)
    tab.see("founder", ".me")
    return read_token()


def submit(number, name):
    tab.go("#home")
    tab.go("#functions/register_student")
    for label, text in ("ID", f"S{number:03}"), ("Name", name), ("Department", "CS"):
        tab.fill(label, text)
    tab.key("Enter", 13, "\r")


def sessions():
    return {session["scope"]: session["jti"] for session in node.get("/v1/sessions", signed_in=True)["sessions"]}


def check_ended(login, token):
    assert login.process.wait(300) == 0, login.output.read_text()
    tab.see("Open your wallet")
    assert tab.run("sessionStorage.length") == 0
    assert call(node, "/v1/status", token)[0] == 401 and not sessions()


# The browser gets a private file.  It gets neither the code as an argument nor the passphrase.
opener, opened = FOLDER / "opener", FOLDER / "opened"
opener.write_text(f'#!/bin/sh\necho "$@$JOTCHAIN_PASSPHRASE" > {opened}\n')
opener.chmod(0o700)
login = Login(node.home, env={**ENV, "BROWSER": str(opener)})
redirect = pathlib.Path(wait_for("the browser", lambda: opened.exists() and opened.read_text().strip()))
assert redirect.stat().st_mode & 0o777 == 0o600
tab.open(redirect.as_uri())
login.wait("The page is signed in.")
tab.see("founder", ".me")
token, code = read_token(), login.link.rpartition("/")[2]
assert not redirect.exists() and tab.run("location.href") == node.api + "/#home"
assert call(node, "/v1/browser/enter", body={"code": code})[0] == 401
assert call(node, "/v1/browser/poll", token, {"id": code})[0] == 403

# An early yes does not count.  The page can neither replace a question nor control the terminal.
login.type("yes\nyes\nyes")
submit(1, "Mallory\x1b[2J\u202e")
shown = login.wait("Sign register_student?")
assert "Mallory" in shown and "\x1b" not in shown and "\u202e" not in shown, shown
assert call(node, "/v1/browser/request", token, {"actions": [json.loads(student(3))]})[0] == 409
login.type("no")
tab.see("declined")
call(node, "/v1/browser/request", token, {"actions": [{"action": "set_key", "wallet": "a", "token": "b"}]})
wait_for("the refusal", lambda: "A page cannot submit set_key" in str(call(node, "/v1/browser/request", token)))
tab.go("#members")
tab.see("sign in with a wallet file")

submit(2, "Grace")
assert "Grace" in login.wait("Sign register_student?", 2)
login.type("yes")
assert list(wait_for("the record", lambda: node.records("students"))) == ["S002"]
assert "Grace" not in str(call(node, "/v1/browser/request", token))
# The node refuses to show private values until it has caught up.
assert not [text for text in tab.complaints() if "status of 503" not in text], tab.complaints()
assert not [url for url in tab.requested() if code in url or token in url]
assert not tab.call("Network.getCookies")["cookies"] and tab.run("localStorage.length") == 0

# The page replaces its token after five minutes, and keeps it when it is loaded again.
tab.see_no("Waiting", ".me")
tab.run("{ const now = Date.now; Date.now = () => now() + 300_000; }")
tab.go("#changes")
wait_for("a new token", lambda: read_token() != token)
assert call(node, "/v1/status", token)[0] == 401
tab.reload()
tab.see("founder", ".me")
token = read_token()
assert call(node, "/v1/status", token)[0] == 200

# A link does not replace a session.
tab.open(login.link)
tab.see("sign out and open it again")
tab.click("Sign out")
check_ended(login, token)
tab.open(login.link)
tab.see("already used")

# The command also replaces its token after five minutes.  Control-C signs the page out.
clock = FOLDER / "clock"
env = {**clock_ahead(-100), "SKIPPED_SECONDS": str(clock)}
login = Login(node.home, "--no-open", env=env)
token, before = sign_in(login.link), sessions()["browser private"]
(FOLDER / "later").write_bytes(bytes(300))
(FOLDER / "later").replace(clock)
wait_for("a new token", lambda: before not in str(node.get("/v1/sessions", signed_in=True)))
assert call(node, "/v1/status", token)[0] == 200
login.process.send_signal(signal.SIGINT)
check_ended(login, token)

# A revocation also ends a question that is open.
login = Login(node.home, "--no-open")
token = sign_in(login.link)
submit(4, "Ada")
login.wait("Sign register_student?")
node.cli("logout", "--id", sessions()["page private"])
check_ended(login, token)
assert "accepted" not in login.output.read_text()
