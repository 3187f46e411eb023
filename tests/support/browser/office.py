"""An office for the tests of the web application: three nodes, their people, and a page that is used as people use it.

    nodes = start_office()
    page = Page(Browser(), nodes[0])
    page.sign_in(ANNA)
    page.go("#members")
    page.click("Invite a colleague")

While you write a test, set PAGE_WAIT_SECONDS=10, so that it fails sooner.  With PAGE_SCREENSHOTS=DIR, each check of
accessibility also saves pictures."""
import concurrent.futures
import functools
import hashlib
import json
import os
import pathlib
import tempfile

from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.keywrap import aes_key_wrap

from browser.devtools import Tab
from harness import ENV, FOLDER, TESTS, Node, derive_real_key, wait_for, wait_for_peers
from jotchain.encoding import to_base64url
from wallets import Wallet

from foreign import npm

PASSPHRASE = ENV["JOTCHAIN_PASSPHRASE"]
READS = "reads_certificates,reads_grades,reads_students"
WAIT_SECONDS = float(os.environ.get("PAGE_WAIT_SECONDS", 300))
SCREENSHOTS = os.environ.get("PAGE_SCREENSHOTS")
WCAG_AA = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]
BUTTONS = "button, a[href], summary, label, input, [role=option]"
FIELDS = "input, select, textarea"
KNOWN_KEY = json.loads((TESTS / "support/browser/known_key.json").read_text())
USE_KNOWN_KEY = (TESTS / "support/browser/known_key.js").read_text() + f"useKnownKey({json.dumps(KNOWN_KEY)});"

# Returns the English texts of a page in another language, apart from code and what is marked as English or as data.
FIND_ENGLISH = r"""(() => {
  const found = [], walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const words = /(^|\s)(the|is|are|has|of|and|with|for|not|this|you|your|can|must|cannot)(\s|[.,]\s|[.,]$)/i;
  while (document.documentElement.lang !== "en" && walker.nextNode()) {
    const {data, parentElement: parent} = walker.currentNode;
    if (words.test(data) && parent.checkVisibility() && !parent.closest("[lang=en], code, pre, bdi, textarea, td"))
      found.push(data);
  }
  return found;
})()"""
# Returns the visible element with this name, or else the first one whose name begins with it.
FIND = """((selector, label, within) => {
  const root = [...document.querySelectorAll("dialog[open]")].at(-1) ?? document;
  const nameOf = (e) => (e.ariaLabel ?? e.labels?.[0]?.innerText ?? e.innerText ?? "").trim().replace(/\\s+/g, " ");
  const isInside = (e) => !within || e.closest("tr, li, .note, fieldset, section")?.innerText.includes(within);
  const all = [...root.querySelectorAll(selector)].filter((e) => e.checkVisibility() && isInside(e))
    .sort((a, b) => !!a.closest("nav") - !!b.closest("nav"));
  const found = all.find((e) => nameOf(e) === label) ?? all.find((e) => nameOf(e).startsWith(label));
  return found?.matches(":disabled, [aria-disabled=true]") ? undefined : found;
})"""
# Returns the button of a closed menu that has a button with this name.
FIND_MENU = """((label) => {
  if (document.querySelector(".workplace div.loading")) return;  // A heading of the grid may have this name.
  const items = [...document.querySelectorAll("body:not(:has(dialog[open])) .dropdown > :is(a, button)")];
  const item = items.find((e) => e.textContent === label) ?? items.find((e) => e.textContent.startsWith(label));
  const others = document.querySelector("body:not(:has(dialog[open])) .side details:not([open])");
  if (!item && [...others?.querySelectorAll("a") ?? []].some((e) => e.textContent === label))
    return others.checkVisibility() ? others.firstElementChild : undefined;
  return item?.closest(":popover-open") ? undefined : item?.parentElement.previousElementSibling;
})"""
# Returns the centre of an element that nothing covers.  If the page moves before the click, the click has no effect.
# The page can change between aiming and clicking.  The click then does nothing, and END_GUARD says so.
GUARD = """((element) => {
  window.hasMissed = true;
  window.guardClick = (event) => {
    window.hasMissed &&= !element.contains(event.target);
    if (!hasMissed || !event.isTrusted) return;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener("click", guardClick, true);
})"""
END_GUARD = "removeEventListener('click', window.guardClick, true), !window.hasMissed"
AIM = """((element) => {
  if (!element) return;
  element.scrollIntoView({block: "center", inline: "center", behavior: "instant"});
  const box = element.getClientRects()[0], x = box.x + box.width / 2, y = box.y + box.height / 2;
  if (!element.contains(document.elementFromPoint(x, y))) return;
  """ + GUARD + """(element);
  return {x, y};
})"""
SET_VALUE = """((field, text) => {
  const option = [...field?.options ?? []].find(({label, value}) => label === text || value === text);
  if (!field || (field.options && !option)) return false;
  field.focus();
  field.value = option?.value ?? text;
  for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, {bubbles: true}));
  return true;
})"""


def derive_browser_key(digest, passphrase, salt, iterations, size):
    """Returns the real key, from known_key.json if that has it."""
    known = "sha512", KNOWN_KEY["passphrase"].encode(), KNOWN_KEY["salt"].encode(), KNOWN_KEY["iterations"], 32
    if (digest, passphrase, salt, iterations, size) == known:
        return bytes.fromhex(KNOWN_KEY["key"])
    return derive_real_key(digest, passphrase, salt, iterations, size)


def encrypt_key(jwk, derive_key):
    """Returns a wallet file.  All files have the same salt, so that known_key.json can have their key."""
    salt, key, iv = bytes(16), os.urandom(32), os.urandom(12)
    fields = {"alg": "PBES2-HS512+A256KW", "cty": "jwk+json", "enc": "A256GCM", "p2c": 600_000,
              "p2s": to_base64url(salt)}
    wrapping_key = derive_key("sha512", PASSPHRASE.encode(), fields["alg"].encode() + b"\0" + salt, fields["p2c"], 32)
    header = to_base64url(json.dumps(fields, separators=",:").encode())
    sealed = AESGCM(key).encrypt(iv, json.dumps(jwk, separators=",:", sort_keys=True).encode(), header.encode())
    return ".".join([header, *map(to_base64url, (aes_key_wrap(wrapping_key, key), iv, sealed[:-16], sealed[-16:]))])


class Person(Wallet):
    """`submit(node, *actions)` acts for the person without a browser."""

    def __init__(self, key, name, roles):
        super().__init__(key)
        self.name, self.roles = name, roles

    @functools.cached_property
    def private_jwk(self):
        key = self.signer.private.private_numbers()
        numbers = {"d": key.d, "p": key.p, "q": key.q, "dp": key.dmp1, "dq": key.dmq1, "qi": key.iqmp}
        secrets = {name: to_base64url(n.to_bytes((n.bit_length() + 7) // 8, "big")) for name, n in numbers.items()}
        return self.jwk | secrets

    @functools.cached_property
    def home(self):
        """A data directory that contains the wallet, for commands."""
        return self.write_wallet(self.file.stem, hashlib.pbkdf2_hmac).parent

    @functools.cached_property
    def wallet_file(self):
        """The wallet for a browser, which always needs the real key."""
        return self.write_wallet(f"{self.file.stem}_browser", derive_browser_key)

    def write_wallet(self, folder, derive_key):
        file = FOLDER / folder / "wallet.jwe"
        file.parent.mkdir(0o700, exist_ok=True)
        file.touch(0o600)
        file.write_text(encrypt_key(self.private_jwk, derive_key) + "\n")
        return file


# Anna creates the network.  She is its only admin and witness, and the first node has her wallet.
ANNA = Person("founder", "Anna Lindqvist", f"registrar,{READS}")
IVO = Person("alice", "Ivo Petrov", f"registrar,{READS}")
INES = Person("bob", "Ines Duarte", f"teacher,{READS}")
WEN = Person("carol", "Wen Tanaka", "registrar")
OFFICES = [Person("frank", "Faculty of Law", f"miner,{READS}"), Person("grace", "Archive", f"miner,{READS}")]


def create_office(name, *options, **settings):
    """Returns Anna's node, which is not started yet.  The arguments are those of `Node.create_network`."""
    return Node(ANNA.home.name).create_network(name, "--interval", 1, *options, founder=ANNA.name, **settings)


def start_office(*options, people=(IVO, INES, WEN), count=3):
    """Returns two or three connected nodes that may read all private values.  The options are for
    `network create`.  Only the first node mines, so no block is replaced.  Start the others again with
    `start("--member", mine=False)`."""
    wallets = [option for person in (*people, *OFFICES) for option in person.registration(person.roles)]
    first = create_office("Ostervik University", *wallets, *options).start("--alone", "--api-rate", 0)
    _, *others = nodes = [first, *(Node(owner.home.name) for owner in OFFICES[:count - 1])]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(lambda node: node.start("--member", "--api-rate", 0, link=first.magnet, mine=False), others))
    wait_for_peers(*nodes)
    if missing := set(ANNA.roles.split(",")) - set(first.get(f"/v1/wallets/{ANNA.id}")["roles"]):
        ANNA.submit(first, {"action": "set_roles", "wallet": ANNA.id, "give": sorted(missing), "take": []})
    wait_for("the readers", lambda: all(node.status().get("private", {}).get("is_current") for node in nodes))
    return nodes


def find(selector, label, within):
    return f"{FIND}(...{json.dumps([selector, label, within])})"


class Page(Tab):
    """The application of one node.  `within` is a text in the row, note or section that contains the element."""

    def __init__(self, browser, node, address="#home", **size):
        super().__init__(browser, **size)
        self.node, self.clicks = node, 0
        self.call("Emulation.setFocusEmulationEnabled", enabled=True)  # All tabs count as visible.
        self.call("Page.addScriptToEvaluateOnNewDocument", source=USE_KNOWN_KEY)
        self.open(f"{node.api}/{address}")
        self.wait("the application", "!!document.querySelector('main')")

    def wait_until(self, what, condition):
        try:
            return wait_for(what, lambda: self.poll(condition), WAIT_SECONDS / 10)
        except AssertionError:
            print(self.text(), *self.complaints(), sep="\n")
            raise

    def wait(self, what, expression):
        return self.wait_until(what, lambda: self.run(expression))

    def text(self, selector="body"):
        """Returns the visible text, with single spaces in place of all white space."""
        texts = self.run(f"[...document.querySelectorAll({json.dumps(selector)})].map((e) => e.innerText).join(' ')")
        return " ".join(texts.split())

    def see(self, text, selector="body"):
        self.wait_until(f"the text {text!r}", lambda: text in self.text(selector))

    def see_no(self, text, selector="body"):
        self.wait_until(f"the text {text!r} to disappear", lambda: text not in self.text(selector))

    def go(self, address):
        self.run(f"""new Promise((resolve) => {{
          const before = location.hash;
          addEventListener("hashchange", () => setTimeout(resolve), {{once: true}});
          location.hash = {json.dumps(address)};
          if (location.hash === before) resolve();
        }})""")

    def reload(self):
        self.run("window.isOld = true")
        self.call("Page.reload")
        self.wait("the application", "!window.isOld && !!document.querySelector('main')")

    def click(self, label, within=None):
        """If the content has such a button only in a closed menu, it opens that menu first."""
        def press(point):
            for kind in "mousePressed", "mouseReleased":
                self.call("Input.dispatchMouseEvent", type=kind, button="left", clickCount=1, **point)
            return self.run(END_GUARD)

        def try_click():
            target = find(BUTTONS, label, within)
            in_menu = f"{target}?.closest('nav') === null ? undefined : {FIND_MENU}({json.dumps(label)})"
            if opener := self.run(f"{AIM}({in_menu})"):
                press(opener)
            point = self.run(f"{AIM}({target})")
            # `poll` returns None if the click has left the document.  It must not be repeated then.
            return bool(point) and self.poll(lambda: press(point)) is not False
        self.front()
        self.wait_until(f"a click on {label!r}", try_click)
        self.clicks += 1

    def fill(self, label, text, within=None):
        """Replaces the text of a field, or chooses an option.  The field keeps the focus."""
        self.wait(f"the field {label!r}", f"{SET_VALUE}({find(FIELDS, label, within)}, {json.dumps(str(text))})")

    def choose_file(self, path, selector="input[type=file]"):
        field = f"document.querySelector({json.dumps(selector)})"
        self.wait("the field for a file", f"!!{field}")
        handle = self.call("Runtime.evaluate", expression=field)["result"]["objectId"]
        self.call("DOM.setFileInputFiles", files=[str(path)], objectId=handle)

    def download(self, label, within=None):
        """Clicks, and returns the path of the file that the browser saves."""
        folder = pathlib.Path(tempfile.mkdtemp(dir=FOLDER))
        self.browser.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(folder), eventsEnabled=True,
                          **self.browser.context)
        start = len(self.browser.events)
        self.click(label, within)

        def is_complete():
            self.browser.read(0)
            return any(event["params"].get("state") == "completed" for event in self.browser.events[start:])
        self.wait_until("the download", is_complete)
        return self.wait_until("the file", lambda: next(folder.iterdir(), None))

    def open_wallet(self, path, passphrase=PASSPHRASE):
        self.go("#sign-in")
        self.choose_file(path)  # This waits for the page.  The one before it can have a passphrase too.
        self.fill("Passphrase", passphrase)
        self.click("Sign in")

    def sign_in(self, person):
        """Afterwards, the page is the same as before."""
        if self.run("!!document.querySelector('.me .face')"):
            self.go("#sign-in")
            # The session can end by itself meanwhile, if the person has got a new key.
            self.wait("the end of the session", f"""{find(BUTTONS, "Sign out", None)}?.click(),
                      document.body.innerText.includes("Open your wallet")""")
        self.open_wallet(person.wallet_file)
        self.see(person.name, ".me")

    def sign_out(self):
        self.go("#sign-in")
        self.click("Sign out")
        self.see("Open your wallet")
        self.go("#home")

    def set_theme(self, theme):
        self.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": theme}])

    def save_pictures(self, stem):
        before = self.run("[innerWidth, innerHeight]")
        for name, theme, size in ("dark", "dark", before), ("phone", "light", (390, 844)), ("light", "light", before):
            self.set_theme(theme)
            self.size(*size)
            self.screenshot(f"{stem}_{name}.png", whole=False)

    def check_accessibility(self, name=None):
        """Checks the page or its dialog against WCAG 2.2 AA, and a German one for English.  `name` is for the pictures."""
        self.front()
        assert not self.run(FIND_ENGLISH), self.run(FIND_ENGLISH)
        if SCREENSHOTS:
            self.save_pictures(f"{SCREENSHOTS}/{name or self.run('location.hash')[1:40].replace('/', '_')}")
        if not self.run("!!window.axe"):
            npm.install()
            self.run((npm.TREE / "node_modules/axe-core/axe.min.js").read_text() + ";0")
        options = json.dumps({"runOnly": WCAG_AA, "resultTypes": ["violations"], "preload": False})
        for _ in range(3):  # A page that changes during the check can cause a false report.
            violations = self.run(f"axe.run({options}).then(({{violations}}) => violations.flatMap(({{id, nodes}}) => "
                                  "nodes.map((node) => [id, node.html, node.failureSummary])))")
            if not violations:
                return
        raise AssertionError(json.dumps(violations, indent=1))
