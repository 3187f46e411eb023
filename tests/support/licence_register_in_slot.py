"""The office of licence_register.py, whose clock starts when a slot of the log of reads begins.  That log joins
repeated reads only within a slot, so its number of rows would otherwise depend on the time of day."""
import time
from unittest import mock

from browser.office import ANNA
from licence_register import start_licence_register
from usual_register import serve_browser

SLOT_SECONDS = 600

if __name__ == "__main__":
    read_real_clock = time.time
    ahead = -int(read_real_clock()) % SLOT_SECONDS
    with mock.patch("time.time", lambda: read_real_clock() + ahead):
        serve_browser(start_licence_register(ahead), ANNA.wallet_file, "holders")
