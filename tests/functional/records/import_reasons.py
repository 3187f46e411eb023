"""`import` and `submit` with reasons and sign-offs."""
import subprocess

from browser.office import ANNA, INES
from cases import run_tests
from harness import ENV, FOLDER, JOTCHAIN, jotchain
from samples import find_last_reason, read_signed_actions, sample, start_samples
from sheets import Sheet

node = start_samples()
AS_INES = "--home", INES.home, "--node", node.api


def test_corrections_share_one_private_reason() -> None:
    sheet = Sheet(node.home, "corrections", "samples")
    sheet.write("id,name,reason,donor", "A1,Serum,Study,Zoë", "A2,Serum,,Tom").expect(new=2)
    sheet.write("id,name,reason,donor", "A1,Plasma,Trial,", "A2,Plasma,,")
    assert "needs a reason, which stays private" in sheet.run("--dry-run").stderr
    for options, message in [(["--yes"], "Pass --reason"), (["--yes", "--reason", " "], "is empty"),
                             (["--yes", "--reason", "x" * 1001], "1000")]:
        assert message in sheet.run(*options, code=2).stderr
    assert node.records("samples")["A1"]["revision"] == 1
    assert sheet.run(answer="Zoë's tubes were swapped\ny\n").stderr.count("Reason: ") == 1
    assert [find_last_reason(node, key) for key in ("A1", "A2")] == ["Zoë's tubes were swapped"] * 2
    assert read_signed_actions(node, "A1").count("update_sample") == 2
    assert "swapped" not in read_signed_actions(node, "A1")
    assert node.records("samples")["A1"]["reason"] == "Trial"
    sheet.expect(unchanged=2)


def test_column_and_field_named_reason_mean_the_member() -> None:
    ANNA.submit(node, sample("B1"))
    Sheet(node.home, "members", "update_sample").write("id,Reason", "B1,Study").expect("--reason", "Late", corrected=1)
    assert (node.records("samples")["B1"]["reason"], find_last_reason(node, "B1")) == ("Study", "Late")
    assert "reason is missing" in node.cli("submit", "update_sample", "id=B1", "reason=Trial", code=1)
    assert "reason" in node.cli("submit", "update_sample", "id=B1", "reason=Trial", "@reason=   ", code=1)
    node.cli("submit", "update_sample", "id=B1", "reason=Trial", "@reason=Renamed")
    assert (node.records("samples")["B1"]["reason"], find_last_reason(node, "B1")) == ("Trial", "Renamed")


def test_another_reason_repeats_no_row() -> None:
    sheet = Sheet(node.home, "stocks", "add_stock").write("id,amount", "S1,5")
    assert "becomes public permanently" in sheet.run("--yes", "--reason", "Delivery").stderr
    sheet.write("id,amount", "S1,5", "S2,7").expect("--reason", "Second attempt", new=1, unchanged=1)
    assert node.records("stocks") == {"S1": 5, "S2": 7}


def test_column_gives_each_row_its_reason() -> None:
    ANNA.submit(node, sample("C1"), sample("C2"))
    sheet = Sheet(node.home, "deletions", "delete_sample").write("id,reason", "C1,Spilled", "C2,")
    assert "has a column for the reasons" in sheet.run("--yes", "--reason", "Other", code=2).stderr
    assert "reason" in sheet.expect(corrected=1, faulty=1)[3]
    assert find_last_reason(node, "C1") == "Spilled" and "C2" in node.records("samples")


def test_export_of_signed_records_is_unchanged() -> None:
    ANNA.submit(node, sample("D1", checked_by="Lab 2"), sample("D2"))
    INES.submit(node, *({"action": "sign_sample_checked", "id": key, "revision": 1} for key in ("D1", "D2")))
    sheet = Sheet(node.home, "signed", "samples")
    sheet.write(node.cli("export", "samples", "--where", "id=D1"))
    assert "checked.by" in sheet.file.read_text()
    sheet.expect(unchanged=1)
    assert "is locked" in sheet.write(sheet.file.read_text().replace("Serum", "Blood")).expect(
        "--reason", "Typo", faulty=1)[2]
    node.cli("export", "samples", "--labels", "-o", FOLDER / "all.xlsx")
    preview = node.cli("import", FOLDER / "all.xlsx", "--action", "samples", "--dry-run")
    assert f"0 new, 0 corrected, {len(node.records('samples'))} unchanged, 0 faulty" in preview, preview


def test_unlocked_wallet_gives_no_sign_off() -> None:
    def run_without_passphrase(*arguments: str) -> subprocess.CompletedProcess[str]:
        env = {name: value for name, value in ENV.items() if name != "JOTCHAIN_PASSPHRASE"}
        return subprocess.run([JOTCHAIN, *arguments, *AS_INES], env=env, capture_output=True, text=True,
                              start_new_session=True, timeout=120)

    ANNA.submit(node, sample("E1"))
    jotchain("wallet", "unlock", "--home", INES.home)
    sign = "submit", "sign_sample_checked", "id=E1", "revision=1"
    refusal = run_without_passphrase(*sign).stderr
    assert "You give this sign-off: sign_sample_checked id=E1 revision=1" in refusal, refusal
    assert "no terminal to ask for the passphrase" in refusal and "checked" not in node.records("samples")["E1"]
    sheet = Sheet(node.home, "signs", "sign_sample_checked").write("id,revision", "E1,1")
    assert "cannot be imported" in sheet.run("--yes", code=1).stderr
    jotchain(*sign, *AS_INES)
    assert node.records("samples")["E1"]["checked"]["by"] == INES.id
    withdrawal = run_without_passphrase("submit", "unsign_sample_checked", "id=E1", "revision=2", "reason=Too early")
    assert withdrawal.returncode == 0 and find_last_reason(node, "E1") == "Too early", withdrawal
    jotchain("wallet", "lock", "--home", INES.home)


run_tests()
