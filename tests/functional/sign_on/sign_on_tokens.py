"""A node refuses each forged ID token, at a login and at a renewal, and its log says why.  sign_on_providers.py has
the habits of providers that need no node."""
import pathlib
import time

from cases import run_tests
from oidc_provider import CLIENT_SECRET
from samples import READS
from sign_on import Office, reason_of, skip_time

office = Office().make_ready()
provider = office.provider
log = pathlib.Path(office.node.log.name)


def test_a_forged_token_gives_no_wallet() -> None:
    olga = office.person("olga", "clerks")
    for words, script in [("has the issuer", {"claims": {"iss": "https://other.example"}}),
                          ("has the audience", {"claims": {"aud": "other"}}),
                          ("(azp)", {"claims": {"azp": "other"}}),
                          ("the nonce", {"claims": {"nonce": "other"}}),
                          ("expired", {"claims": {"exp": int(time.time()) - 200}}),
                          ("has the algorithm", {"forgery": "none"}), ("HS256", {"forgery": "HS256"}),
                          ("wrong signature", {"forgery": "foreign key"})]:
        start = log.stat().st_size
        with provider.scripted(**script):
            answer = olga.finish()
        assert reason_of(answer) == ("sign_on_refused", "provider") and words in answer[1]["detail"], answer
        assert words in str(office.node.events(start)), words
    assert "Olga" not in str(office.node.records("wallets"))
    assert CLIENT_SECRET not in log.read_text() and "eyJhbGci" not in log.read_text()


def test_a_renewal_follows_a_new_key_and_refuses_a_forged_token() -> None:
    maja, paul = (office.person(login, "clerks").sign_in() for login in ("maja", "paul"))
    skip_time(61)
    provider.set(key=1)
    before = provider.count("jwks")
    assert maja.renew()[0] == 200 and provider.count("jwks") == before + 1
    with provider.scripted(claims={"sub": "maja"}):
        assert reason_of(paul.renew()) == ("session_ended", "provider")


def test_groups_that_entra_leaves_out_end_the_session_and_take_no_role() -> None:
    erik = office.person("erik", "clerks").sign_in()
    skip_time(61)
    with provider.scripted(claims={"groups": None, "_claim_names": {"groups": "src1"}}, userinfo={"groups": None}):
        answer = erik.renew()
    assert reason_of(answer) == ("session_ended", "provider") and "more than 200" in answer[1]["detail"]
    assert office.wallet(erik.id)["roles"] == ["clerk", READS]


def test_dex_replaces_each_token_and_ends_a_session_with_its_own_error() -> None:
    with provider.scripted(habits="dex"):
        dora = office.person("dora", "clerks").sign_in()
        for _ in range(2):
            skip_time(61)
            assert dora.renew()[0] == 200
        provider.account("dora", disabled=True)
        skip_time(61)
        answer = dora.renew()
    assert reason_of(answer) == ("session_ended", "provider") and "invalid_request" in answer[1]["detail"]


run_tests()
