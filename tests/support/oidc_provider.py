"""An OpenID provider for tests: npm's oidc-provider on loopback, with scripted accounts, habits and forgeries.

In a browser, its login page has the field `input[name=account]` and one button.
"""
import abc
import atexit
import contextlib
import copy
import json
import subprocess
import urllib.error
import urllib.parse
import urllib.request
import uuid
from collections.abc import Callable, Iterator
from typing import Any

from foreign import npm
from harness import ENV, FOLDER, JOTCHAIN, Node

CLIENT_ID = "jotchain"
CLIENT_SECRET = "s3cret~of+the/client:100%="  # it needs escapes in a header and in a form
ENDPOINTS = ["discovery", "jwks", "token", "userinfo"]

# What `set` and `scripted` can change.  In the members that edit an answer, None removes a value.
USUAL_SCRIPT: dict[str, Any] = {
    "habits": None,  # "adfs", "entra", "google", "keycloak" or "dex"
    "return_urls": None,  # None allows each http(s)://127.0.0.1:PORT/ and localhost
    "refresh": "keep",  # "rotate" replaces the token, and ends the session if an old one is used; "none" gives none
    "refreshes_id_token": True,
    "only_in_userinfo": [],  # names of claims
    "ignores_fresh": False,  # it keeps its session despite max_age, and states a login of an hour ago
    "key": 0,  # another number replaces the signing key; so do "ES256", "PS256", …, "exponent 3" and "1024 bits"
    "secret_expired": False,
    "down": [],  # these ENDPOINTS answer with 503
    "silent": [],  # these ENDPOINTS hold their answers back until they leave this list
    "forgery": None,  # "none", "HS256", "foreign key" or "unknown kid"
    "claims": {},  # edits the ID token
    "raw_claims": "",  # is added to its JSON, and begins with a comma
    "discovery": {},
    "token_answer": {},
    "userinfo": {},
}


class StayAtProvider(urllib.request.HTTPRedirectHandler):
    def redirect_request(self, request: urllib.request.Request, *arguments: Any) -> urllib.request.Request | None:
        stays = urllib.parse.urlsplit(arguments[-1]).netloc == request.host
        return super().redirect_request(request, *arguments) if stays else None


def read_query(url: str) -> dict[str, str]:
    return dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(url).query))


def run_sign_on_test(node: Node, visit: Callable[[str], str], *options: object) -> dict[str, Any]:
    """Runs `jotchain sign-on test`, and pastes what `visit` makes of its address.  Returns the members of all lines of
    its output, its exit `status`, and its `errors`."""
    command = [JOTCHAIN, "sign-on", "test", "--json", "--home", str(node.home), *map(str, options)]
    with subprocess.Popen(command, env=node.env, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE) as process:
        assert process.stdout
        result: dict[str, Any] = json.loads(process.stdout.readline() or "{}")
        output, errors = process.communicate(visit(result["url"]) + "\n" if "url" in result else "", timeout=120)
    for line in output.splitlines():
        result |= json.loads(line)
    return result | {"status": process.returncode, "errors": errors}


class AnyProvider(abc.ABC):
    issuer: str

    @abc.abstractmethod
    def account(self, login: str, **claims: Any) -> None: ...

    @abc.abstractmethod
    def visit(self, url: str, login: str) -> str:
        """Logs in as a new browser would, and returns the address to which the provider sends it back."""

    def options(self, *roles: str) -> list[str]:
        """Returns the options of a node.  Each of `roles` is GROUP=ROLE,ROLE."""
        return ["--sign-on-issuer", self.issuer, "--sign-on-client-id", CLIENT_ID, "--sign-on-label", "Example Login",
                *(word for role in roles for word in ("--sign-on-role", role))]

    def store_secret(self, node: Node, secret: str = CLIENT_SECRET) -> None:
        subprocess.run([JOTCHAIN, "sign-on", "secret", "--home", node.home], input=secret + "\n", env=node.env,
                       text=True, check=True, stdout=subprocess.DEVNULL, timeout=60)

    def log_in(self, url: str, login: str) -> dict[str, str]:
        """Returns the parameters of that address: code, state and iss, or error."""
        return read_query(self.visit(url, login))


class OidcProvider(AnyProvider):
    def __init__(self, **script: Any) -> None:
        npm.install()
        with open(FOLDER / "oidc_provider.log", "a") as log:
            self.process = subprocess.Popen(["node", npm.HERE / "oidc_provider.cjs", CLIENT_ID, CLIENT_SECRET],
                                            env={**ENV, "NODE_PATH": str(npm.TREE / "node_modules")}, text=True,
                                            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)
        atexit.register(self.process.kill)
        assert self.process.stdout
        self.issuer = next(line for line in self.process.stdout if line.startswith("http")).strip()
        self.accounts: dict[str, dict[str, Any]] = {}
        self.script = copy.deepcopy(USUAL_SCRIPT)
        self.set(**script)

    def set(self, **script: Any) -> dict[str, int]:
        """Changes the script.  Returns how often each of ENDPOINTS was asked, and "refresh" among the tokens."""
        assert script.keys() <= USUAL_SCRIPT.keys(), script
        self.script |= script
        body = json.dumps({**self.script, "accounts": self.accounts}).encode()
        with urllib.request.urlopen(self.issuer + "/script", body, timeout=60) as response:
            return dict.fromkeys([*ENDPOINTS, "refresh"], 0) | json.load(response)

    def count(self, endpoint: str) -> int:
        return self.set()[endpoint]

    @contextlib.contextmanager
    def scripted(self, **script: Any) -> Iterator[None]:
        before = {name: self.script[name] for name in script}
        self.set(**script)
        try:
            yield
        finally:
            self.set(**before)

    def account(self, login: str, **claims: Any) -> None:
        """Adds or changes an account: name, groups, roles, email, hd, employee_id, or `disabled`."""
        usual = {"name": login.title(), "email": f"{login}@example.org", "oid": str(uuid.uuid4()), "groups": []}
        self.accounts[login] = self.accounts.get(login, usual) | claims
        self.set()

    def visit(self, url: str, login: str) -> str:
        browser = urllib.request.build_opener(urllib.request.HTTPCookieProcessor, StayAtProvider)
        try:
            with browser.open(url, timeout=60) as form:
                browser.open(form.url, urllib.parse.urlencode({"account": login}).encode(), timeout=60)
        except urllib.error.HTTPError as answer:
            assert "Location" in answer.headers, answer.read()
            return answer.headers["Location"]
        raise AssertionError("The provider has not sent the browser back.")
