"""Controls a headless Chromium with the DevTools protocol. Messages are JSON texts that end with a zero
byte. The browser reads them from file descriptor 3 and writes to 4.

Import this module before `harness`, because it adds the directory of `harness` to the path."""
import atexit
import base64
import fcntl
import json
import os
import select
import shutil
import subprocess
import tempfile
import time

from harness import wait_for

ANSWER_SECONDS = 60
CHROMIUM = os.path.join(os.path.dirname(os.path.abspath(__file__)), "chromium")
NAVIGATION_ERRORS = ["target navigated", "context was destroyed", "Cannot find default execution context"]


class Browser:
    def __init__(self, *options):
        self.folder = tempfile.mkdtemp(prefix="jotchain_chromium_")
        theirs_in, self.out = os.pipe()
        self.into, theirs_out = os.pipe()
        # Numbers above 4, so that dup2 to 3 and 4 cannot close one of them.
        high = [fcntl.fcntl(fd, fcntl.F_DUPFD_CLOEXEC, 20) for fd in (theirs_in, theirs_out)]
        os.close(theirs_in)
        os.close(theirs_out)

        def set_descriptors():
            os.dup2(high[0], 3)
            os.dup2(high[1], 4)

        root = ["--no-sandbox"] if os.getuid() == 0 else []
        with open(os.path.join(self.folder, "log"), "wb") as log:
            self.process = subprocess.Popen(
                [CHROMIUM, "--headless=new", "--remote-debugging-pipe", "--no-first-run", "--no-startup-window",
                 "--disable-dev-shm-usage", "--disable-background-networking", "--disable-component-update",
                 "--force-prefers-reduced-motion", *root, *options, f"--user-data-dir={self.folder}/profile"],
                preexec_fn=set_descriptors, close_fds=False, stdin=subprocess.DEVNULL, stdout=log,
                stderr=log)
        for fd in high:
            os.close(fd)
        atexit.register(self.close)
        self.number, self.buffer, self.events, self.answers = 0, b"", [], {}
        # All tabs share this context.  It keeps its cache and history in memory, which costs less than a profile.
        self.context = self.call("Target.createBrowserContext")

    def close(self):
        if self.process.poll() is None:
            try:
                self.call("Browser.close")
                self.process.wait(10)
            except (AssertionError, OSError, subprocess.TimeoutExpired):
                self.process.kill()
                self.process.wait(10)
        shutil.rmtree(self.folder, ignore_errors=True)

    def read(self, seconds):
        """Reads messages of the browser.  Waits up to `seconds` for the first one."""
        ready, _, _ = select.select([self.into], [], [], seconds)
        if not ready:
            return
        piece = os.read(self.into, 1 << 20)
        assert piece, "the browser ended: " + open(os.path.join(self.folder, "log")).read()[-2000:]
        *messages, self.buffer = (self.buffer + piece).split(b"\0")
        for message in map(json.loads, messages):
            if "id" in message:
                self.answers[message["id"]] = message
            else:
                self.events.append(message)

    def call(self, method, session=None, **parameters):
        self.number += 1
        number = self.number
        message = {"id": number, "method": method, "params": parameters}
        if session:
            message["sessionId"] = session
        data = json.dumps(message).encode() + b"\0"
        while data:
            data = data[os.write(self.out, data):]
        until = time.monotonic() + ANSWER_SECONDS
        while number not in self.answers:
            assert time.monotonic() < until, f"no answer to {method}"
            self.read(1)
        answer = self.answers.pop(number)
        assert "error" not in answer, (method, answer)
        return answer["result"]


class Tab:
    """A tab of the browser."""

    def __init__(self, browser, width=1280, height=900):
        self.browser = browser
        self.target = browser.call("Target.createTarget", url="about:blank", **browser.context)["targetId"]
        self.session = browser.call("Target.attachToTarget", targetId=self.target,
                                    flatten=True)["sessionId"]
        self.alter = None  # changes the body of responses, like a malicious node
        for domain in ("Page", "Runtime", "Log", "Network", "Audits"):
            self.call(domain + ".enable")
        self.size(width, height)

    def call(self, method, **parameters):
        return self.browser.call(method, self.session, **parameters)

    def front(self):
        """Shows this tab and hides the others."""
        self.browser.call("Target.activateTarget", targetId=self.target)

    def size(self, width, height):
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height,
                  deviceScaleFactor=1, mobile=False)

    def open(self, url):
        self.call("Page.navigate", url=url)

    def run(self, expression):
        """Returns the value of a JavaScript expression, or of its promise."""
        said = self.call("Runtime.evaluate", expression=expression, returnByValue=True,
                         awaitPromise=True)
        assert "exceptionDetails" not in said, (expression, said["exceptionDetails"])
        return said["result"].get("value")

    def poll(self, condition):
        """Returns the value of a condition, or None if the tab has just left its document."""
        self.answer_altered()
        try:
            return condition()
        except AssertionError as error:
            if not any(text in str(error) for text in NAVIGATION_ERRORS):
                raise

    def wait(self, what, expression):
        """Waits until a JavaScript expression is true, and returns its value."""
        try:
            return wait_for(what, lambda: self.poll(lambda: self.run(expression)))
        except AssertionError:
            print(self.run("document.body.innerText"))
            raise

    def key(self, name, number, text=""):
        for kind in ("keyDown", "keyUp"):
            self.call("Input.dispatchKeyEvent", type=kind, key=name, code=name,
                      windowsVirtualKeyCode=number, **({"text": text} if kind == "keyDown" else {}))

    def lie(self, path, change):
        """Changes all responses for this path from now on."""
        self.alter = change
        self.call("Fetch.enable", patterns=[{"urlPattern": "*" + path, "requestStage": "Response"}])

    def honest(self):
        self.answer_altered()
        self.alter = None
        self.call("Fetch.disable")

    def answer_altered(self):
        for event in [e for e in self.browser.events if e["method"] == "Fetch.requestPaused"]:
            self.browser.events.remove(event)
            number = event["params"]["requestId"]
            body = self.call("Fetch.getResponseBody", requestId=number)
            body = base64.b64decode(body["body"]) if body["base64Encoded"] \
                else body["body"].encode()
            self.call("Fetch.fulfillRequest", requestId=number, responseCode=200,
                      responseHeaders=[{"name": "Content-Type", "value": "application/json"}],
                      body=base64.b64encode(self.alter(body)).decode())

    def complaints(self):
        """Console errors, exceptions, failed requests and violations of the content security policy."""
        self.browser.read(0)
        found = []
        for event in self.browser.events:
            method, p = event["method"], event["params"]
            if event.get("sessionId") != self.session:
                continue
            if method == "Runtime.exceptionThrown" or \
                    method == "Runtime.consoleAPICalled" and p["type"] in ("error", "assert") or \
                    method == "Log.entryAdded" and p["entry"]["level"] == "error" or \
                    method == "Audits.issueAdded" and \
                    p["issue"]["code"] == "ContentSecurityPolicyIssue":
                found.append(json.dumps(p)[:600])
        return found

    def requested(self):
        """The URLs of all requests of the tab."""
        return [e["params"]["request"]["url"] for e in self.browser.events
                if e["method"] == "Network.requestWillBeSent" and
                e.get("sessionId") == self.session]

    def screenshot(self, path, whole=True):
        data = self.call("Page.captureScreenshot", captureBeyondViewport=whole)["data"]
        with open(path, "wb") as file:
            file.write(base64.b64decode(data))
