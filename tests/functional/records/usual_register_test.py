"""The fixture `usual_register` has its rows and their history, and each case gets its own copy."""
import pytest

from harness import wait_for
from releases.recorded import ask
from releases.register import CORRECTED
from signin import call


@pytest.mark.parametrize("city", ["Bergen", "Turku"])
def test_a_correction_continues_the_recorded_history(usual_register, city) -> None:
    assert len(usual_register.records("members")) == 199
    usual_register.cli("submit", "update_member", f"id={CORRECTED}", f"city={city}", "reason=Has moved")
    versions = ask(usual_register, ("history", "members", CORRECTED))
    assert [version["value"]["city"] for version in versions[:2]] == [city, "Århus"]


def test_many_disclosures_need_no_read_model(usual_register) -> None:
    node, height = usual_register, usual_register.status()["height"]
    digest = node.get(f"/v1/state/members/{CORRECTED}")["name"][0]["..."]
    body = {"collection": "members", "values": 40 * [{"digest": digest, "height": height, "key": CORRECTED}]}
    from_memory = call(node, "/v1/disclosures", node.api_key(), body)
    assert "value" in from_memory[1]["items"][39]
    node.kill()
    node.start("--alone", "--read-model", "off")
    wait_for("the same answer", lambda: call(node, "/v1/disclosures", node.api_key(), body) == from_memory)
