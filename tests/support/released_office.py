"""Serves a browser with the office that releases/record_office.py has recorded, as usual_register.py does."""
from harness import FOLDER, cache_passphrase_keys
from releases.register import open_register, wait_until_readable
from usual_register import serve_browser

cache_passphrase_keys()
office, _ = open_register("80572ac", "office", FOLDER / "office")
serve_browser(wait_until_readable(office.start("--alone"), "permits"), office.home / "wallet.jwe", "permits")
