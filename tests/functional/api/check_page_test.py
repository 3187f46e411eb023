"""A node of a closed network serves the check page for certificates itself."""
# Threat: withdrawn-certificate, published-flood
import json
import pathlib
import signal
import urllib.request

import pytest

from browser.office import ANNA, IVO
from harness import Node, fetch, wait_for
from jotchain import ApiError
from laboratories import sign_in
from permit_office import PermitOffice
from releases.register import wait_until_readable
from signin import call

ORIGIN = "https://town.example"
ADDRESS, OLD_ADDRESS = f"{ORIGIN}/check", "https://www.town.example/licences"


@pytest.fixture
def office() -> PermitOffice:
    return PermitOffice(3)


def visit(node: Node, name: str) -> tuple[int, bytes]:
    return fetch(f"{node.api}/check/{name}", retries=0)


def wait_for_status(node: Node, name: str, status: int) -> None:
    wait_for(f"{status} for {name}", lambda: visit(node, name)[0] == status)


def wait_for_page(office: PermitOffice, **wanted: object) -> None:
    wait_for(str(wanted), lambda: wanted.items() <= office.anna.request("/v1/check-page").items())


def report(outdated: int, published: bool) -> list[dict[str, object]]:
    return [{"collection": "licences", "outdated": outdated, "published": published}]


def open_office(office: PermitOffice, address: str = ADDRESS) -> dict[str, object]:
    office.restart(ORIGIN)
    office.set_publisher()
    office.set_address(address)
    office.issue(*office.keys)
    page = office.switch_on(address)
    for key in office.keys:
        wait_for_status(office.node, office.name_file(key), 200)
    return page


def test_changes_reach_the_page_without_a_command(office: PermitOffice) -> None:
    node = office.node
    assert visit(node, "")[0] == 404
    assert open_office(office)["state"] == "on"
    office.withdraw("L1")
    office.suspend("L2")
    wait_for("the lists", lambda: office.ids["L2"].encode() in visit(node, "outdated.json")[1])
    assert office.ids["L1"].encode() in visit(node, "withdrawn.json")[1]
    for key, status in ("L1", 404), ("L2", 404), ("L3", 200):
        wait_for_status(node, office.name_file(key), status)
    wait_for_page(office, kinds=report(1, True), late=False)
    withdrawal = node.get(f"/v1/records/licences_certificates?key={office.ids['L1']}")["records"][0]["height"]
    wait_for("its record", lambda: node.records("licences_sites")["site"]["published"]["height"] >= withdrawal)

    # No person has read these values.
    assert not node.get("/v1/reads?collection=licences_certificates")["reads"]
    assert "has read /v1/private/licences_cert" not in pathlib.Path(node.log.name).read_text()

    # Other verifiers run in pages of other sites.
    headers = {"Origin": "https://wallet.example", "Sec-Fetch-Site": "cross-site"}
    for path, media_type in (("/check/status-licences.jwt", "application/statuslist+jwt"),
                             ("/.well-known/jwt-vc-issuer/check", "application/json"), ("/check", "text/html")):
        with urllib.request.urlopen(urllib.request.Request(node.api + path, headers=headers)) as response:
            assert response.headers.get_content_type() == media_type
            assert [response.headers[name] for name in ("Access-Control-Allow-Origin", "Cache-Control",
                    "Content-Security-Policy")] == ["*", "no-cache", "frame-ancestors 'none'"]
    for name in "..%2Fsessions.json", "..%2Facceptances.json", ".well-known%2Fjwt-vc-issuer", "a%00.json", "test-0":
        assert visit(node, name)[0] == 404, name

    # Erasures would not reach the files.
    assert call(node, "/v1/check-page", node.api_key(), {"on": False})[1]["state"] == "off"
    assert visit(node, "withdrawn.json")[0] == 404
    wait_for("the files to go", lambda: not list((node.home / "site").glob("*.jwe")))
    assert (node.home / "site/withdrawn.json").exists()


def test_it_cannot_tell_while_it_cannot_write_and_after_a_restore(office: PermitOffice) -> None:
    node = office.node
    open_office(office)
    node.cli("backup", "backup")
    office.set_publisher(False)
    office.suspend("L1")
    office.restart(ORIGIN)
    wait_for("the reason", lambda: "publisher" in office.anna.request("/v1/check-page").get("problem", ""))
    wait_for("the warning", lambda: "gives no verdict" in str(node.status()["advice"]))
    assert [visit(node, name)[0] for name in ("", "outdated.json", office.name_file("L1"))] == [200, 503, 503]
    office.set_publisher()
    wait_for_status(node, office.name_file("L1"), 404)

    node.kill(signal.SIGTERM)
    restored = Node("restored")
    restored.cli("restore", "backup", "--old-node-is-gone")
    wait_until_readable(restored.start("--alone"), "licences")
    assert restored.get("/v1/check-page")["state"] == "restored"
    assert visit(restored, "")[0] == visit(restored, office.name_file("L1"))[0] == 503


def test_an_earlier_address_counts_once_it_leads_to_the_node(office: PermitOffice) -> None:
    page = open_office(office, OLD_ADDRESS)
    assert page["state"] == "untested" and page["test_link"].startswith(f"{OLD_ADDRESS}/test-")
    assert json.loads(visit(office.node, "site.json")[1])["url"] == OLD_ADDRESS
    wait_for_page(office, kinds=report(0, False), late=False)
    assert visit(office.node, page["test_link"].rpartition("/")[2])[0] == 200
    wait_for_page(office, state="on", kinds=report(0, True), late=False)


def test_without_the_switch_issuers_learn_that_the_site_needs_a_run(office: PermitOffice) -> None:
    office.set_publisher()
    office.set_address(OLD_ADDRESS)
    office.issue(*office.keys)
    wait_for_page(office, kinds=report(0, False), late=False)
    office.node.cli("site", "site")
    office.anna.update("licences", "L1", {"notes": "The certificate does not show this."})
    wait_for_page(office, kinds=report(0, True), late=False)
    office.suspend("L1")
    wait_for_page(office, kinds=report(1, False), late=False)
    office.node.cli("site", "site")
    wait_for_page(office, kinds=report(1, True), late=False)


def test_only_an_admin_switches_it_on_and_only_with_a_domain(office: PermitOffice) -> None:
    with pytest.raises(ApiError, match="setup --domain"):
        office.switch_on(ADDRESS)
    open_office(office)
    for address in "", "ftp://town.example", f"{ADDRESS}/", "https://a b", "https://" + 200 * "a":
        with pytest.raises(ApiError, match="The body must be"):
            office.switch_on(address)
    token = IVO.registration_request(IVO.name, office.node.network)
    sign_in(office.node, ANNA).submit_and_follow({"action": "register_wallet", "roles": [], "token": token})
    wait_for_page(office, kinds=report(0, True))
    ivo = sign_in(office.node, IVO)
    assert ivo.request("/v1/check-page")["kinds"] == []
    with pytest.raises(ApiError, match="Only a confirmed manager"):
        ivo.request("/v1/check-page", body={"on": False})
