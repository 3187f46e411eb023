"""The fixture `usual_register` has its rows and their history, and each case gets its own copy."""
import pytest

from releases.recorded import ask
from releases.register import CORRECTED


@pytest.mark.parametrize("city", ["Bergen", "Turku"])
def test_a_correction_continues_the_recorded_history(usual_register, city) -> None:
    assert len(usual_register.records("members")) == 199
    usual_register.cli("submit", "update_member", f"id={CORRECTED}", f"city={city}", "reason=Has moved")
    versions = ask(usual_register, ("history", "members", CORRECTED))
    assert [version["value"]["city"] for version in versions[:2]] == [city, "Århus"]
