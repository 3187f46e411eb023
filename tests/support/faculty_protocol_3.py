"""One node with protocol version 3 and the earlier template `faculty`.  Its second admin, who is also
the registrar, has another wallet than the node.  It serves a browser as usual_register.py does."""
import os

from archives import write_released_source
from browser.office import Person, create_office
from harness import FOLDER, cache_passphrase_keys
from usual_register import serve_browser

ADMIN = Person("carol", "Wen Tanaka", "admin,registrar,reads_students,reads_results,reads_students_certificates")

if __name__ == "__main__":
    cache_passphrase_keys()
    template = write_released_source("347afac", "contracts/faculty/protocol_3.jot", FOLDER)
    node = create_office("Faculty of Science", *ADMIN.registration(ADMIN.roles), template=template, closed=True,
                         protocol=3)
    os.chdir(FOLDER)
    serve_browser(node.start("--alone", "--api-rate", 0), ADMIN.wallet_file, "students")
