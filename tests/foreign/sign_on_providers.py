"""`sign-on test` against npm's oidc-provider: the habits of Entra, Google, Keycloak and Dex, which a script imitates,
and forged tokens.  The node uses the same code, and sign_on_tokens.py shows what only a node can."""
import json
import os
import time
import urllib.parse
from collections.abc import Callable
from typing import Any

from cases import run_tests
from harness import Node
from oidc_provider import CLIENT_SECRET, ENDPOINTS, OidcProvider, read_query, run_sign_on_test

ORIGIN = "http://127.0.0.1:8001"  # nothing is sent there
CLERKS = ("--sign-on-role", "clerks=clerk,reader")
node = Node("office")
node.home.mkdir()
provider = OidcProvider()
provider.account("anna", name="Anna Müller", groups=["clerks", "choir"], employee_id=4711, hd="example.org")
provider.account("guest")
provider.store_secret(node)


def attempt(*options: str, login: str = "anna", edit: Callable[[str], str] = str, **script: Any) -> dict[str, Any]:
    """`edit` changes the address that the person pastes."""
    returns = []

    def visit(url: str) -> str:
        returns.append(provider.visit(url, login))
        return edit(returns[0])

    with provider.scripted(**script):
        result = run_sign_on_test(node, visit, "--api-origin", ORIGIN, *provider.options(), *(options or CLERKS))
    codes = [read_query(url).get("code", CLIENT_SECRET) for url in returns]
    for secret in (CLIENT_SECRET, urllib.parse.quote(CLIENT_SECRET, safe=""), "eyJ", *codes):
        assert secret not in str(result), result
    return result


def find_roles(*options: str, **script: Any) -> list[str]:
    result = attempt(*options, **script)
    assert result["status"] == 0, result
    return result["roles"]


def check_refused(words: str, *options: str, **script: Any) -> dict[str, Any]:
    result = attempt(*options, **script)
    assert result["status"] == 1 and words in result["errors"] and "roles" not in result, result
    return result


def test_a_login_shows_claims_and_roles_and_is_renewed() -> None:
    result = attempt(edit=lambda url: f"<{url.replace('&', '&amp;')}#home>\r")
    assert (result["id"], result["name"], result["roles"]) == ("anna", "Anna Müller", ["clerk", "reader"]), result
    assert result["renewed"] and result["claims"]["groups"] == ["clerks", "choir"]
    assert attempt(*CLERKS, "--sign-on-name-claim", "employee_id")["name"] == "4711"
    assert attempt(refresh="none")["renewed"] is False


def test_a_renewal_must_repeat_the_key_of_the_record() -> None:
    options = *CLERKS, "--sign-on-record", "employee_id=people"
    assert attempt(*options, refreshes_id_token=False)["name"] == "4711"
    check_refused("the same record", *options, refreshes_id_token=False, userinfo={"employee_id": None})


def test_an_account_without_a_role_is_refused_and_shows_its_claims() -> None:
    assert check_refused("in no group that has a role", login="guest")["claims"]["groups"] == []


def test_forged_tokens_are_refused() -> None:
    check_refused('has the issuer "https://other.example"', claims={"iss": "https://other.example"})
    check_refused('has the audience "other"', claims={"aud": "other"})
    check_refused("(azp)", claims={"aud": ["jotchain", "other"], "azp": "other"})
    check_refused("nonce", claims={"nonce": "other"})
    check_refused("expired", claims={"exp": int(time.time()) - 200})
    for forgery, words in [("none", 'algorithm "none"'), ("HS256", 'algorithm "HS256"'),
                           ("foreign key", "wrong signature"), ("unknown kid", "does not publish")]:
        assert "claims" not in check_refused(words, forgery=forgery)
    check_refused("another subject", only_in_userinfo=["groups"], userinfo={"sub": "other"})


def test_the_answer_must_be_that_of_this_login() -> None:
    earlier = []
    find_roles(edit=lambda url: earlier.append(url) or url)
    check_refused("state of another login", edit=lambda _: earlier[0])
    code = read_query(earlier[0])["code"]
    check_refused("has refused the code", edit=lambda url: url.replace(read_query(url)["code"], code))
    check_refused("does not begin with", edit=lambda url: url.replace(":8001", ":8002"))
    check_refused("(iss)", edit=lambda url: url.replace("iss=http", "iss=https"))
    check_refused("(iss)", edit=lambda url: url.replace("iss=", "other="))
    check_refused("access_denied: The account is disabled", login="nobody")


def test_keys_and_json_that_the_protocol_refuses_work() -> None:
    for key in ("ES256", "ES384", "ES512", "PS256", "RS512", "exponent 3"):
        assert find_roles(key=key) == ["clerk", "reader"]
    check_refused("too weak", key="1024 bits")
    assert find_roles(raw_claims=f',"größe":1.5e30,"name":"A","exp":{time.time() + 600:.3f}') == ["clerk", "reader"]


def test_claims_can_be_only_in_userinfo() -> None:
    assert find_roles(only_in_userinfo=["groups", "name"], refreshes_id_token=False) == ["clerk", "reader"]
    check_refused("UserInfo endpoint has answered with the status 503", only_in_userinfo=["groups"], down=["userinfo"])


def test_a_fresh_login_needs_a_new_auth_time() -> None:
    assert find_roles("--fresh", *CLERKS) == ["clerk", "reader"]
    check_refused("shows no new login", "--fresh", *CLERKS, ignores_fresh=True)
    check_refused("has no auth_time", "--fresh", *CLERKS, habits="dex")


def test_entra_has_object_ids_an_old_iat_and_a_limit_of_groups() -> None:
    group = "6f1c0b52-97a3-4c1e-8d1b-2f5e7a90c3d4"
    options = ("--sign-on-id-claim", "oid", "--sign-on-role", f"{group}=clerk", "--sign-on-default-role", "reader")
    provider.account("erik", groups=[group], roles=["Ledger.Buyer"])
    result = attempt(*options, login="erik", habits="entra")
    assert (result["id"], result["roles"]) == (provider.accounts["erik"]["oid"], ["clerk", "reader"]), result
    assert result["renewed"] and result["claims"]["sub"] != "erik" and result["claims"]["iat"] < time.time() - 299
    assert find_roles(*options, login="guest", habits="entra") == ["reader"]
    provider.account("erik", groups=[group, *map(str, range(200))])
    check_refused("more than 200", *options, login="erik", habits="entra")
    assert find_roles("--sign-on-id-claim", "oid", "--sign-on-groups-claim", "roles", "--sign-on-role",
                      "Ledger.Buyer=buyer", login="erik", habits="entra") == ["buyer"]


def test_entra_has_other_issuers_and_secrets_that_expire() -> None:
    check_refused("your own tenant", habits="entra", discovery={"issuer": provider.issuer + "/{tenantid}/v2.0"})
    check_refused("has the issuer", habits="entra", claims={"iss": "https://sts.windows.net/tenant/"})
    errors = check_refused("AADSTS7000222", habits="entra", secret_expired=True)["errors"]
    assert "jotchain sign-on secret" in errors and "Trace" not in errors


def test_google_has_no_groups_and_one_issuer_for_all() -> None:
    options = ("--sign-on-require", "hd=example.org", "--sign-on-default-role", "reader", *CLERKS)
    assert find_roles(*options, habits="google") == ["reader"]
    check_refused('its claim "hd"', *options, login="guest", habits="google")


def test_keycloak_has_paths_and_nested_roles() -> None:
    assert find_roles("--sign-on-role", "/staff/clerks=clerk", habits="keycloak") == ["clerk"]
    assert find_roles("--sign-on-groups-claim", "realm_access.roles", *CLERKS, habits="keycloak") == ["clerk", "reader"]


def test_ad_fs_refuses_userinfo_and_leaves_empty_groups_out() -> None:
    assert find_roles("--sign-on-default-role", "reader", *CLERKS, login="guest", habits="adfs") == ["reader"]


def test_dex_replaces_the_refresh_token() -> None:
    assert attempt(habits="dex")["renewed"]


def test_a_provider_that_is_down_is_named() -> None:
    check_refused("has answered with the status 503", down=ENDPOINTS)


def test_the_secret_is_only_in_a_file_of_the_owner() -> None:
    service = Node("service")
    service.home.mkdir(0o700)
    if os.geteuid() == 0:
        os.chown(service.home, 61234, 61234)
    provider.store_secret(service, f"\ufeff{CLIENT_SECRET} \r")
    file = service.home / "sign_on.secret"
    assert (file.read_text(), file.stat().st_mode & 0o777) == (CLIENT_SECRET, 0o600)
    assert file.stat().st_uid == service.home.stat().st_uid
    options = ("--api-origin", ORIGIN, *provider.options("clerks=clerk"))
    assert run_sign_on_test(service, lambda url: provider.visit(url, "anna"), *options)["roles"] == ["clerk"]
    settings = service.cli("config", "check", "--json", *options)
    assert json.loads(settings)["settings"]["sign_on_role"]["value"] == ["clerks=clerk"] and "s3cret" not in settings
    service.cli("sign-on", "secret", "new", code=2)
    provider.store_secret(service, "wrong")
    assert "invalid_client" in run_sign_on_test(service, lambda url: provider.visit(url, "anna"), *options)["errors"]


run_tests()
