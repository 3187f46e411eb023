"""A clerk attaches, sees, replaces and erases files.  No file runs as a page of the node."""
# Threat: script-in-record
from browser.attachments import attach, choose_attachment, drop_attachment, write_file, write_pdf, write_png
from browser.devtools import Browser
from browser.office import ANNA, Page, create_office
from harness import wait_for
from inspections import register_inspections, token
from laboratories import sign_in

SCRIPT = "<script>top.hasRun = true</script>"
SVG = ("<svg xmlns='http://www.w3.org/2000/svg' width='90' height='90' onload='top.hasRun = true'>"
       f"<circle cx='45' cy='45' r='40'/>{SCRIPT}</svg>")
RECORD_BLOBS = """{
  const original = URL.createObjectURL;
  window.blobTypes = new Set();
  URL.createObjectURL = (blob) => (blobTypes.add(blob.type), original(blob));
}"""

node = create_office("Inspections").start("--alone", "--api-rate", 0)
register_inspections(node)
anna = sign_in(node, ANNA)
page = Page(Browser(), node)
page.sign_in(ANNA)
page.run(RECORD_BLOBS)
report, photo = write_pdf("Report for Kern.pdf"), write_png("photo.png")


def save(revision: int) -> dict:
    page.click("Save")
    page.wait("the end of the dialog", "!document.querySelector('dialog')")
    wait_for("the record", lambda: (anna.record("inspections", "I1") or {}).get("revision") == revision)
    return anna.record("inspections", "I1")


def see_picture(selector: str, width: int) -> None:
    page.wait("the picture", f"document.querySelector('{selector} img[src^=data]')?.naturalWidth === {width}")


def check_form() -> None:
    page.go("#records/inspections")
    page.click("Add inspection")
    page.see("PDF, up to 5 MB.")
    choose_attachment(page, "Photo", write_file("large.png", bytes(300_000)))
    page.see("large.png has 300 KB, but the limit is 200 KB.", ".error")
    drop_attachment(page, "Report", "notes.txt", "text/plain", "notes")
    page.see("notes.txt does not fit. Choose PDF.", ".error")
    page.check_accessibility("files_refused")
    page.fill("ID", "I1")
    attach(page, "Photo", photo)
    attach(page, "Report", report)
    page.check_accessibility("files_form")
    assert node.get("/v1/status", signed_in=True)["attachments"]["bytes"] == 0
    assert "Kern" not in str(save(1))
    page.see(report.name, "tbody")
    see_picture("tbody", 200)
    page.check_accessibility("files_table")


def check_record() -> None:
    page.go("#records/inspections/I1")
    see_picture(".file-card", 200)
    page.check_accessibility("files_record")
    for file in report, photo:
        saved = page.download(f"Download: {file.name}")
        assert (saved.name, saved.read_bytes()) == (file.name, file.read_bytes())
    page.click(f"Preview: {report.name}")
    page.see("The content matches the record.")
    page.wait("the PDF", "document.querySelector('dialog iframe')?.contentDocument?.contentType === 'application/pdf'")
    page.check_accessibility("files_pdf")
    page.click("Close")


def check_hostile_files() -> None:
    before = anna.record("inspections", "I1")
    page.click("Correct")
    drop_attachment(page, "Photo", "hostile.svg", "image/svg+xml", SVG)
    for number, (name, media_type) in enumerate([("page.html", "text/html"), ("page.pdf", "application/pdf")], 1):
        page.click("Add to Scans")
        drop_attachment(page, f"Scans {number}", name, media_type, SCRIPT)
    assert save(2)["report"] == before["report"]
    see_picture(".file-card", 90)
    page.click("Preview: hostile.svg")
    see_picture("dialog", 90)
    page.click("Close")
    page.click("Preview: page.html")
    page.see(SCRIPT, "dialog pre")
    page.check_accessibility("files_text")
    page.click("Close")
    page.click("Preview: page.pdf")
    page.wait("the PDF", "document.querySelector('dialog iframe')?.contentDocument?.contentType === 'application/pdf'")
    page.click("Close")
    assert page.download("Download: page.html").read_text() == SCRIPT
    assert not page.run("window.hasRun")
    assert page.run("[...blobTypes].sort()") == ["application/octet-stream", "application/pdf"]


def check_removal() -> None:
    before = anna.record("inspections", "I1")
    page.click("Correct")
    page.click("Remove the file of Photo")
    page.click("Remove Scans 1")
    record = save(3)
    assert "photo" not in record and record["scans"] == before["scans"][1:]
    page.click("Erase private values")
    page.click("Erase")
    page.see("Report erased", ".facts")
    page.see_no("page.pdf", ".facts")


def check_token() -> None:
    anna.submit_and_follow(token("N1"))
    anna.submit_and_follow(token("N2"))
    page.go("#functions/set_nft_picture")
    page.fill("ID", "N1")
    attach(page, "Picture", photo)
    page.click("Sign and send")
    page.see("Saved", "form .note [data-state=final]")
    page.go("#records/nft_pictures/N1")
    see_picture(".facts", 200)
    page.check_accessibility("files_tokens")


def check_visitor() -> None:
    value = anna.upload(photo, action="create_inspection", argument="record.photo") | {"sha256": "0" * 64}
    secret = anna.upload(report, action="create_inspection", argument="record.report")
    anna.submit_and_follow({"action": "create_inspection", "record": {"id": "I2", "photo": value, "report": secret}})
    page.sign_out()
    page.run("localStorage.setItem('language', 'de')")
    page.go("#records/inspections/I2")
    page.reload()
    page.see("Der Inhalt weicht vom Eintrag ab")
    page.click("Mit Datei vergleichen: photo.png")
    page.choose_file(photo)
    page.see("nicht mit Ihrer vergleichen. Der Inhalt weicht vom Eintrag ab", "dialog")
    page.click("Schließen")
    page.click("Herunterladen: photo.png")
    page.see("Der Inhalt weicht vom Eintrag ab")
    assert "Kern" not in page.text() and not page.run("!!document.querySelector('.file-card img')")
    page.check_accessibility("files_visitor")


check_form()
check_record()
check_hostile_files()
check_removal()
check_token()
check_visitor()
assert not [one for one in page.complaints() if "Content Security" in one or "ContentSecurity" in one]
