"""The command and both libraries attach files, refuse those that do not fit before a transfer, and check downloads."""
import hashlib
import json
import os
import stat

from browser.attachments import write_file, write_pdf, write_png
from browser.office import ANNA, create_office
from harness import CLIENTS, ENV, FOLDER
from inspections import register_inspections, token
import jotchain
from laboratories import sign_in
from libraries import fails, run

os.chdir(FOLDER)
node = create_office("Inspections").start("--alone", "--api-rate", 0)
register_inspections(node)
client = sign_in(node, ANNA)
report, photo = write_pdf("Prüfbericht 1+1.pdf"), write_png("photo.PNG")
scan, large = write_file("scan.bin", os.urandom(700_000)), write_file("large.png", bytes(200_001))


def read(key: str) -> dict:
    return client.record("inspections", key, private=True)


def count_stored_bytes() -> int:
    return node.get("/v1/status", signed_in=True)["attachments"]["bytes"]


def check_refusals() -> None:
    before = count_stored_bytes()
    for fields, code, words in [
            ([f"photo=@{large}"], 1, "has 200001 bytes, but the limit of photo is 200 KB"),
            ([f"report=@{photo}"], 1, "has the media type image/png, but report takes only application/pdf"),
            ([f"photo=@{write_file('empty.png', b'')}"], 1, "is empty"),
            (["photo=@missing.png"], 2, "missing.png cannot be read"),
            (["photo=@/dev/zero"], 2, "not a regular file"),
            ([f"photo={photo}"], 1, "given as @PATH"),
            ([f"scans=@{scan}"] * 4, 1, "at most 3 files"),
            ([f"photo=@{photo}", "note=" + "n" * 101], 1, "note must be")]:
        assert words in node.cli("submit", "create_inspection", "id=X", *fields, code=code), words
    planned = node.cli("submit", "create_inspection", "id=X", f"photo=@{photo}", "--dry-run")
    assert hashlib.sha256(photo.read_bytes()).hexdigest() in planned
    for name, media_type in ("porch.heif", "image/heif"), ("porch.jfif", "image/jpeg"):
        other = f"photo=@{write_file(name, b'picture')}"
        assert media_type in node.cli("submit", "create_inspection", "id=X", other, "--dry-run")
    target = {"action": "create_inspection", "argument": "record.photo"}
    assert "at most 200000 bytes" in str(fails(jotchain.ArgumentError, client.upload, large, **target))
    assert "image/*" in str(fails(jotchain.ArgumentError, client.upload, report, **target))
    fails(jotchain.InputError, client.upload, report)
    assert count_stored_bytes() == before


def check_command() -> None:
    command = ("submit", "create_inspection", "id=A", "note=@home", f"photo=@{photo}", f"report=@{report}",
               f"scans=@{scan}", f"scans=@{scan};type=text/plain", "--idempotency-key", "A", "--json")
    assert json.loads(node.cli(*command))["id"] == json.loads(node.cli(*command))["id"]
    record = read("A")
    assert record["note"] == "@home" and record["photo"]["type"] == "image/png"
    assert [one["secret"]["type"] for one in record["scans"]] == ["application/octet-stream", "text/plain"]
    assert record["report"]["secret"]["name"] == report.name and "bericht" not in str(client.record("inspections", "A"))
    assert "image/*, given as @PATH" in node.cli("actions", "update_inspection")

    assert "photo, report, scans.0, scans.1" in node.cli("download", "inspections/A", code=2)
    for member, source in ("photo", photo), ("report", report), ("scans.1", scan):
        node.cli("download", "inspections/A", member, "-o", "copy", "--force")
        assert (FOLDER / "copy").read_bytes() == source.read_bytes()
    assert stat.S_IMODE((FOLDER / "copy").stat().st_mode) == 0o600
    assert "photo.PNG exists" in node.cli("download", "inspections/A", "photo", code=2)


def check_export_and_import() -> None:
    before = client.record("inspections", "A")
    node.cli("export", "inspections", "-o", "table.csv")
    text = (FOLDER / "table.csv").read_text()
    assert f'photo.PNG,{report.name},"scan.bin, scan.bin"' in text, text
    (FOLDER / "table.csv").write_text(text.replace("'@home", "checked"))
    node.cli("import", "table.csv", "--action", "create_inspection", "--yes")
    assert client.record("inspections", "A") == before | {"note": "checked", "revision": 2}


def check_untrusted_values() -> None:
    value = client.upload(photo, action="create_inspection", argument="record.photo", name="../../.profile")
    client.submit_and_follow(
        {"action": "create_inspection", "record": {"id": "B", "photo": value}},
        {"action": "create_inspection", "record": {"id": "C", "photo": value | {"sha256": "0" * 64}}})
    assert json.loads(node.cli("download", "inspections/B", "--json"))["path"] == "_._.._.profile"
    assert "does not have the hash" in node.cli("download", "inspections/C", "-o", "wrong", code=1)
    fails(jotchain.VerificationError, client.download, read("C")["photo"], FOLDER / "wrong")
    assert not (FOLDER / "wrong").exists() and not list(FOLDER.glob(".download*"))


def check_libraries() -> None:
    value = client.upload(report, action="update_inspection", argument="record.report")
    client.submit_and_follow({"action": "update_inspection", "record": {"id": "B", "report": value}, "revision": 1})
    record = read("B")
    assert jotchain.file_details(record["report"])["name"] == report.name and "photo" in record
    fails(jotchain.InputError, client.download, record["report"], FOLDER / "copy")
    fails(jotchain.InputError, client.download, client.record("inspections", "B")["report"], FOLDER / "sealed")
    client.download(record["report"], FOLDER / "copy", replace=True)
    assert (FOLDER / "copy").read_bytes() == report.read_bytes()

    run("node", CLIENTS / "js/test/files.js", json.dumps(
        {"url": node.api, "passphrase": ENV["JOTCHAIN_PASSPHRASE"], "wallet": str(ANNA.wallet_file),
         "scan": str(scan)}))
    node.cli("download", "inspections/J", "-o", "from_js")
    assert (FOLDER / "from_js").read_bytes() == scan.read_bytes()


def check_removal() -> None:
    node.cli("submit", "erase_inspection", "id=A", 'erased=["report", "scans"]')
    assert "was erased" in node.cli("download", "inspections/A", "report", code=1)
    node.cli("submit", "update_inspection", "id=A", "photo=", "report=")
    assert read("A") == {"id": "A", "note": "checked", "scans": [], "revision": 4}


def check_token() -> None:
    client.submit_and_follow(token("N1"))
    node.cli("submit", "set_nft_picture", "id=N1", f"picture=@{photo}")
    node.cli("download", "nft_pictures/N1", "-o", "token.png")
    assert (FOLDER / "token.png").read_bytes() == photo.read_bytes()


check_refusals()
check_command()
check_export_and_import()
check_untrusted_values()
check_libraries()
check_removal()
check_token()
