"""A network of the retired template `university` gives the same answers, and its transcripts keep their verdicts."""
import json
import pathlib

from releases.fixtures import Facts, Recorded, make_fixture
from releases.recorded import run_certificate_script
from releases.register import start_unchanged

recorded = make_fixture("university")


def check_transcripts(facts: Facts) -> dict[str, str]:
    """Returns the verdict on the link of each."""
    verdicts = {}
    for student, transcript in facts["transcripts"].items():
        pathlib.Path("certificate.json").write_text(json.dumps(transcript))
        verdicts[student] = run_certificate_script("show", ".")["verdict"]
    return verdicts


def test_the_network_gives_the_same_answers_and_its_site_the_same_verdicts(recorded: Recorded) -> None:
    node, facts = recorded
    verdicts = {"S1": "genuine", "S2": "withdrawn", "S3": "outdated"}
    assert check_transcripts(facts) == verdicts
    start_unchanged(node, facts, "students")
    node.cli("site", "site", "--no-record")
    assert check_transcripts(facts) == verdicts
    node.cli("download", "nft_pictures/N1", "--out", "dawn.png")
    assert pathlib.Path("dawn.png").read_bytes().startswith(b"\x89PNG")
