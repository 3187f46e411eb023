"""Debian's OpenID provider Glewlwyd on loopback, with its own database.  It is unpacked, so no service is installed."""
import atexit
import json
import pathlib
import socket
import sqlite3
import subprocess
import sysconfig
import urllib.error
import urllib.request
from typing import Any

from harness import FOLDER, TESTS, wait_for
from oidc_provider import CLIENT_ID, CLIENT_SECRET, AnyProvider, StayAtProvider, read_query

ROOT = FOLDER / "glewlwyd"
PASSWORD = "password"  # also that of the admin in Debian's new database


def run(*command: object) -> str:
    return subprocess.run(list(map(str, command)), cwd=ROOT, check=True, capture_output=True, text=True,
                          timeout=600).stdout


def unpack() -> None:
    """Also unpacks the libraries that this machine lacks.  Throws CalledProcessError without a mirror."""
    ROOT.mkdir()
    plan = run("apt-get", "install", "--simulate", "--no-install-recommends", "glewlwyd", "dbconfig-no-thanks")
    libraries = [line.split()[1] for line in plan.splitlines() if line.startswith("Inst lib")]
    run("apt-get", "download", "glewlwyd", *libraries)
    for package in ROOT.glob("*.deb"):
        run("dpkg", "--extract", package, ROOT)


def write_settings(port: int) -> pathlib.Path:
    modules = ROOT / "usr/lib/glewlwyd"
    settings = {"port": port, "bind_address": "127.0.0.1", "external_url": f"http://127.0.0.1:{port}",
                "login_url": "login.html", "api_prefix": "api", "log_mode": "console", "log_level": "DEBUG",
                "cookie_secure": 0, "session_expiration": 86400, "session_key": "session", "admin_scope": "g_admin",
                "profile_scope": "g_profile", "hash_algorithm": "SHA512", "user_module_path": f"{modules}/user",
                "client_module_path": f"{modules}/client", "user_auth_scheme_module_path": f"{modules}/scheme",
                "plugin_module_path": f"{modules}/plugin"}
    database = sqlite3.connect(ROOT / "data.db")
    database.executescript((ROOT / "usr/share/dbconfig-common/data/glewlwyd/install/sqlite3").read_text())
    groups = {"multiple": True, "read": True, "write": True}
    database.execute("UPDATE g_user_module_instance SET gumi_parameters = ?",
                     [json.dumps({"use-glewlwyd-connection": True, "data-format": {"groups": groups}})])
    database.commit()
    database.close()
    file = ROOT / "glewlwyd.conf"
    file.write_text("".join(f"{name}={json.dumps(value)}\n" for name, value in settings.items())
                    + f'database={{type="sqlite3" path="{ROOT}/data.db"}};\n')
    return file


class Session:
    def __init__(self, url: str, name: str) -> None:
        self.url = url
        self.browser = urllib.request.build_opener(urllib.request.HTTPCookieProcessor, StayAtProvider)
        self.send("POST", "auth/", {"username": name, "password": PASSWORD})

    def send(self, method: str, path: str, body: dict[str, Any]) -> None:
        request = urllib.request.Request(f"{self.url}/api/{path}", json.dumps(body).encode(),
                                         {"Content-Type": "application/json"}, method=method)
        try:
            self.browser.open(request, timeout=60).close()
        except urllib.error.HTTPError as error:
            raise AssertionError((path, error.code, error.read())) from None


class Glewlwyd(AnyProvider):
    def __init__(self) -> None:
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            port = probe.getsockname()[1]
        self.url = f"http://127.0.0.1:{port}"
        self.issuer = self.url + "/api/oidc"
        self.accounts: dict[str, dict[str, Any]] = {}
        libraries = ROOT / "usr/lib" / sysconfig.get_config_var("MULTIARCH")
        log = FOLDER / "glewlwyd.log"
        with log.open("w") as output:
            process = subprocess.Popen([ROOT / "usr/bin/glewlwyd", f"--config-file={write_settings(port)}"],
                                       env={"LD_LIBRARY_PATH": str(libraries)}, stdout=output, stderr=output)
        atexit.register(process.kill)
        wait_for("Glewlwyd to start", lambda: "started on port" in log.read_text() or process.poll() is not None)
        assert process.poll() is None
        self.admin = Session(self.url, "admin")
        self.add_protocol()

    def add_client(self, return_url: str) -> None:
        self.admin.send("POST", "client/", {
            "client_id": CLIENT_ID, "password": CLIENT_SECRET, "confidential": True, "enabled": True, "scope": [],
            "redirect_uri": [return_url], "authorization_type": ["code", "refresh_token"],
            "token_endpoint_auth_method": ["client_secret_basic", "client_secret_post"]})

    def add_protocol(self) -> None:
        key = TESTS / "keys/alice.pem"
        self.admin.send("POST", "mod/plugin/", {"module": "oidc", "name": "oidc", "display_name": "", "parameters": {
            "iss": self.issuer, "jwt-type": "rsa", "jwt-key-size": "256", "key": key.read_text(),
            "cert": run("openssl", "pkey", "-pubout", "-in", key), "jwks-show": True, "subject-type": "public",
            "access-token-duration": 86400, "refresh-token-duration": 86400, "code-duration": 600,
            "refresh-token-one-use": "always", "auth-type-code-enabled": True, "auth-type-refresh-enabled": True,
            "pkce-allowed": True, "pkce-required": True, "oauth-as-iss-id": True, "name-claim": "mandatory",
            "allowed-scope": ["openid"], "claims": [{"name": "groups", "user-property": "groups", "mandatory": True}]}})

    def account(self, login: str, **claims: Any) -> None:
        is_new = login not in self.accounts
        usual = {"username": login, "name": login.title(), "enabled": True, "scope": ["openid", "g_profile"]}
        self.accounts[login] = self.accounts.get(login, usual) | claims
        if is_new:
            self.admin.send("POST", "user/", self.accounts[login] | {"password": PASSWORD})
        else:
            self.admin.send("PUT", f"user/{login}", self.accounts[login])

    def visit(self, url: str, login: str) -> str:
        """Does what Glewlwyd's login page does."""
        session = Session(self.url, login)
        session.send("PUT", f"auth/grant/{CLIENT_ID}", {"scope": read_query(url)["scope"]})
        try:
            session.browser.open(url + "&g_continue", timeout=60)
        except urllib.error.HTTPError as answer:
            assert "Location" in answer.headers, (answer.url, answer.read())
            return answer.headers["Location"]
        raise AssertionError("Glewlwyd has not sent the browser back.")
