"""Single sign-on enters a wallet in the record that a claim names, and leaves each conflict to a manager."""
from typing import Any

from cases import run_tests
from harness import wait_for
from readers_club import RECORD_OPTION, add_reader, claim_record, start_club
from sign_on import reason_of
from signin import call
from skipped_time import skip_time

office = start_club()
node = office.node


def read_record(key: str) -> dict[str, Any]:
    return dict(node.get(f"/v1/records/readers?key={key}")["records"][0]["value"])


def confirm_with_reason() -> None:
    (change,) = office.list_waiting()
    office.manage(*change["actions"][:-1], change["actions"][-1] | {"reason": "She has called."})


def test_wrong_settings_are_explained() -> None:
    for value, words in [("readers", "CLAIM=TABLE"), ("email=readers", "cannot edit")]:
        assert words in node.cli("config", "check", *office.options, "--sign-on-record", value, code=2)
    for options, words in [((), "needs --sign-on-record"), (RECORD_OPTION, "last colon")]:
        assert words in node.cli("config", "check", *office.options, *options, "--sign-on-record-prefix", "urn:a",
                                 code=2)
    office.start_again("--sign-on-record", "employee_id=samples")
    assert "no table samples with" in str(node.get("/v1/sign-on")["problems"])


def test_an_older_wallet_keeps_its_name_and_gets_its_record() -> None:
    eva = office.person("eva", "readers").sign_in()
    office.start_again(*RECORD_OPTION)
    assert [change["give"] for change in office.list_waiting()] == [["sign_on"]]
    office.accept_waiting()
    claim_record(office, "eva", "R5").sign_in()
    wait_for("the link", lambda: read_record("R5").get("account") == eva.id)
    assert office.wallet(eva.id)["name"] == "Eva"
    assert node.get("/v1/sign-on")["problems"] == []


def test_the_first_sign_in_fills_the_column_and_changes_nothing_else() -> None:
    before = read_record("R1")
    zoe = claim_record(office, "zoe", "R1").sign_in()
    assert read_record("R1") == before | {"account": zoe.id, "city": "Ulm", "revision": 2}
    assert office.wallet(zoe.id)["name"] == "R1"
    assert zoe.get("/v1/history/readers/R1")[1]["versions"][0]["name"] == "Single sign-on"
    assert [row["name"] for row in zoe.read_records("readers")] == ["Zoë Adler"]


def test_a_second_account_for_a_record_waits_for_a_manager() -> None:
    first = read_record("R5")["account"]
    second = claim_record(office, "eva2", "R5")
    assert second.finish()[1]["waiting"] == "manager" and read_record("R5")["account"] == first
    confirm_with_reason()
    assert read_record("R5")["account"] == second.sign_in().id

    former = claim_record(office, "eva", "R5").sign_in()
    assert former.read_records("readers") == []
    (change,) = office.list_waiting()
    assert (change["kind"], change["record"]) == ("record", {"collection": "readers", "key": "R5"})
    assert call(node, "/v1/sign-on/decline", node.api_key(), {"code": change["code"]})[0] == 200
    assert office.list_waiting() == []


def test_a_changed_claim_gives_no_second_record() -> None:
    claim_record(office, "zoe", "R2").sign_in()
    assert [change["kind"] for change in office.list_waiting()] == ["record"] and "account" not in read_record("R2")
    claim_record(office, "zoe", "R1").sign_in()


def test_a_record_can_come_after_its_person() -> None:
    finn = claim_record(office, "finn", "R6").sign_in()
    office.manage(add_reader("R6", "Finn Berg"))
    finn.renew()
    wait_for("the link", lambda: read_record("R6").get("account") == finn.id)


def test_a_renewal_forgets_a_withdrawn_claim() -> None:
    for key, has_id_token in ("R7", True), ("R8", False):
        with office.provider.scripted(refreshes_id_token=has_id_token):
            wrong = claim_record(office, f"wrong-{key}", key).sign_in()
            office.provider.account(wrong.login, employee_id=None)
            office.manage(add_reader(key, "Ida Roos"))
            skip_time(61)
            assert "access_token" in wrong.renew()[1]
        # The node makes its changes in turn, so a link to the record would be there before this one.
        claim_record(office, f"later-{key}", "none-" + key).sign_in()
        assert "account" not in read_record(key), key


def test_joined_groups_and_a_urn_give_a_role_and_a_record() -> None:
    prefix = "urn:schac:personalUniqueCode:de:university.example.org:Matrikelnummer:"
    office.manage(add_reader("R9", "Jon Vik"))
    office.start_again(*RECORD_OPTION, "--sign-on-split-claims", "--sign-on-record-prefix", prefix)
    with office.provider.scripted(claims={"groups": "members readers"}):
        jon = claim_record(office, "jon", f"urn:schac:personalUniqueCode:int:esi:example.org:1 {prefix}R9").sign_in()
        assert reason_of(claim_record(office, "guest", "R4").finish()) == ("sign_on_refused", "no_record")
    assert office.wallet(jon.id)["name"] == "R9" and [row["name"] for row in jon.read_records("readers")] == ["Jon Vik"]


def test_only_a_role_with_an_own_record_needs_the_claim() -> None:
    assert reason_of(office.person("gita", "readers").finish()) == ("sign_on_refused", "no_record")
    assert office.wallet(office.person("hans", "clerks").sign_in().id)["name"] == "Hans"


def test_a_waiting_wallet_never_gets_the_name_of_its_person_from_a_renewal() -> None:
    office.start_again(*RECORD_OPTION, "--sign-on-confirm")
    kim = office.person("kim", "clerks", employee_id="K1")
    assert kim.finish()[1]["waiting"] == "manager"
    office.provider.account("kim", employee_id=None)
    for _ in range(2):
        skip_time(61)
        assert kim.renew()[1]["name"] == "K1"
    office.accept_waiting()


def test_a_manager_who_confirms_each_person_fills_the_record_in_that_step() -> None:
    cem = claim_record(office, "cem", "R3")
    assert cem.finish()[1]["waiting"] == "manager"
    confirm_with_reason()
    assert read_record("R3")["account"] == cem.sign_in().id


run_tests()
