"""One node of an empty closed network, whose clock starts at noon on 17 March 2025.  Each byte of the file `skipped`
advances the clock of the node and of its commands by a second.  It serves a browser as usual_register.py does."""
import datetime
import os
import time
from unittest import mock

from browser.office import ANNA, create_office
from harness import ENV, FOLDER, cache_passphrase_keys, clock_ahead
from usual_register import serve_browser

START = datetime.datetime(2025, 3, 17, 12, tzinfo=datetime.UTC).timestamp()

if __name__ == "__main__":
    cache_passphrase_keys()
    read_real_clock = time.time
    ahead = int(START - read_real_clock())
    (FOLDER / "skipped").touch()
    ENV |= clock_ahead(ahead) | {"SKIPPED_SECONDS": str(FOLDER / "skipped")}
    node = create_office("Licensing Office", template="none", closed=True).start("--alone")
    os.chdir(FOLDER)
    with mock.patch("time.time", lambda: read_real_clock() + ahead):
        serve_browser(node, ANNA.wallet_file, "licences")
