"""One node of a closed network with the template `faculty`, its staff, and no records.  It serves a browser as
usual_register.py does.  Each byte of the file `skipped` advances its clock by a second, and `site_url` has the
address of a web server for the folder `site`, whose pages may frame those of the node."""
import functools
import os

from browser.attachments import write_png
from browser.office import ANNA, Person, create_office
from browser.papers import SiteHandler
from harness import ENV, FOLDER, cache_passphrase_keys, preloading
from servers import serve
from usual_register import serve_browser

READS = "reads_students,reads_results,reads_students_certificates,reads_degree_awards_certificates"
STAFF = [Person("carol", "Wen Tanaka", f"registrar,{READS}"),
         Person("alice", "Ivo Petrov", "teacher,senate"), Person("bob", "Ines Duarte", "teacher,senate")]

if __name__ == "__main__":
    cache_passphrase_keys()
    wallets = [option for person in STAFF for option in person.registration(person.roles)]
    node = create_office("Faculty of Science", *wallets, template="faculty", closed=True)
    skipped = str(FOLDER / "skipped")
    node.env = {**ENV, **preloading("skip_time"), "SKIPPED_SECONDS": skipped, "SUSPENDED_SECONDS": skipped}
    for person in (ANNA, *STAFF):
        (FOLDER / f"{person.name}.jwe").symlink_to(person.wallet_file)
    site_url = serve(functools.partial(SiteHandler, directory=FOLDER / "site"))
    (FOLDER / "site_url").write_text(site_url)
    write_png("dawn.png")
    os.chdir(FOLDER)
    serve_browser(node.start("--alone", "--frame-origin", site_url), ANNA.wallet_file, "students")
