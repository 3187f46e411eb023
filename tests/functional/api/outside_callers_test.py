"""What programs, pages of other sites and strangers get over HTTP: Basic authentication, CORS and their own budgets."""
import base64
import contextlib
import http.client
import json
import pathlib
import re
import urllib.request
from collections.abc import Iterator
from typing import NamedTuple

import pytest

from harness import Node
from node_fixtures import isolate
from service_accounts import Account, add_account
from usual_register import restart, start_usual_register

SHOP = "https://shop.example"
TOWN = "https://town.example"
RECORD = "/v1/tables/members/M020"
PUBLISHED = "/published/members/none"


class Answer(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    text: str


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Node]:
    with isolate(tmp_path_factory.mktemp("office")):
        started = start_usual_register()
        restart(started, "members", "--cors-origin", SHOP, "--frame-origin", TOWN, "--api-rate", "20")
        yield started


@pytest.fixture(scope="module")
def account(node: Node) -> Account:
    return add_account(node)


def ask(node: Node, method: str, path: str, body: object = None, **headers: str) -> Answer:
    sent = {"Content-Type": "application/json"} | {name.replace("_", "-"): text for name, text in headers.items()}
    with contextlib.closing(http.client.HTTPConnection(node.api.removeprefix("http://"), timeout=60)) as connection:
        connection.request(method, path, None if body is None else json.dumps(body), sent)
        response = connection.getresponse()
        return Answer(response.status, response.headers, response.read().decode())


def basic(password: str) -> str:
    return "Basic " + base64.b64encode(f"anyone:{password}".encode()).decode()


def test_a_program_is_asked_for_its_key_as_a_password(node: Node, account: Account) -> None:
    passwords = urllib.request.HTTPPasswordMgrWithDefaultRealm()
    passwords.add_password(None, node.api, "anyone", account.key)
    opener = urllib.request.build_opener(urllib.request.HTTPBasicAuthHandler(passwords))
    with opener.open(node.api + RECORD) as response:
        assert json.load(response)["_key"] == "M020"
        assert response.headers.get_all("Cache-Control") == ["no-store"]
    assert ask(node, "GET", "/v1/welcome", Authorization=basic("of the proxy")).status == 200


# Threat: cached-api-key
def test_a_browser_gets_no_dialog_and_its_password_does_not_count(node: Node, account: Account) -> None:
    for method, headers in ("GET", {"Sec_Fetch_Site": "same-origin"}), ("DELETE", {"Origin": SHOP}):
        answer = ask(node, method, RECORD, Authorization=basic(account.key), **headers)
        assert answer.status == 401
        assert answer.headers.get_all("WWW-Authenticate") == ['Bearer realm="jotchain"']


def test_a_listed_origin_can_read_and_write(node: Node, account: Account) -> None:
    page = {"Origin": SHOP, "Sec_Fetch_Site": "cross-site"}
    preflight = ask(node, "OPTIONS", RECORD, Access_Control_Request_Method="DELETE", **page)
    assert preflight.status == 204 and "Content-Length" not in preflight.headers
    assert "DELETE" in preflight.headers["Access-Control-Allow-Methods"]
    assert "If-Match" in preflight.headers["Access-Control-Allow-Headers"]

    page["Authorization"] = f"Bearer {account.key}"
    path, reason = "/v1/tables/members/M190", {"_reason": "Has left"}
    read = ask(node, "GET", path, **page)
    assert "ETag" in read.headers["Access-Control-Expose-Headers"]
    stale = ask(node, "DELETE", path, reason, If_Match='"99"', **page)
    deleted = ask(node, "DELETE", path, reason, If_Match=read.headers["ETag"], **page)
    assert (stale.status, deleted.status) == (412, 204), deleted.text
    for answer in preflight, read, stale, deleted:
        assert answer.headers["Access-Control-Allow-Origin"] == SHOP
        assert "Access-Control-Allow-Credentials" not in answer.headers


def test_other_origins_and_other_endpoints_stay_closed(node: Node) -> None:
    for origin, path in ("https://other.example", RECORD), (SHOP, "/v1/private/members"):
        answer = ask(node, "OPTIONS", path, Origin=origin)
        assert answer.status == 403 and "Access-Control-Allow-Origin" not in answer.headers


def test_a_site_may_frame_only_what_is_published(node: Node) -> None:
    def list_ancestors(path: str) -> list[str]:
        policies = ask(node, "GET", path).headers.get_all("Content-Security-Policy", [])
        return re.findall(r"frame-ancestors ([^;]*)", ";".join(policies))

    assert list_ancestors(PUBLISHED) == [TOWN]
    assert list_ancestors("/") == ["'none'"]
    assert list_ancestors(RECORD) == list_ancestors("/v1/published") == []
    assert ask(node, "GET", PUBLISHED, Origin=TOWN).status == 403


def test_a_wrong_method_names_the_right_ones(node: Node) -> None:
    answer = ask(node, "PUT", RECORD, {})
    assert (answer.status, answer.headers["Allow"]) == (405, "GET, HEAD, PATCH, DELETE, OPTIONS")


# Threat: account-oversteps
@pytest.mark.parametrize("path", ["/v1/backup", "/v1/logout", "/v1/sign-on/link", "/v1/published"])
def test_a_key_cannot_do_what_needs_a_person(node: Node, account: Account, path: str) -> None:
    answer = ask(node, "POST", path, {}, Authorization=f"Bearer {account.key}")
    assert answer.status == 403 and "login of a person" in answer.text


# Threat: published-flood
def test_strangers_use_up_only_their_own_budget(node: Node, account: Account) -> None:
    assert ask(node, "GET", PUBLISHED).headers["Connection"] == "close"
    assert any(ask(node, "GET", PUBLISHED).status == 429 for _ in range(1000))
    assert ask(node, "GET", "/v1/login/challenge").status == 200
    assert ask(node, "GET", RECORD, Authorization=f"Bearer {account.key}").status == 200


# Threat: logged-api-key
def test_a_key_in_a_url_opens_nothing_and_reaches_no_log(node: Node, account: Account) -> None:
    assert ask(node, "GET", f"{RECORD}?access_token={account.key}").status == 401
    for path in f"/v1/private/members/{account.key}/history", f"/v1/tables/members?q={account.key}", RECORD:
        ask(node, "GET", path, Authorization=basic(account.key))
    log = pathlib.Path(node.log.name).read_text()
    assert f"with the API key {account.key_id}" in log
    assert account.key not in log
