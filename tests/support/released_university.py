"""Serves a browser with the network that releases/record_university.py has recorded, as usual_register.py does."""
from harness import FOLDER, cache_passphrase_keys
from releases.register import open_register, wait_until_readable
from usual_register import serve_browser

cache_passphrase_keys()
node, _ = open_register("347afac", "university", FOLDER / "university")
serve_browser(wait_until_readable(node.start("--alone"), "students"), node.home / "wallet.jwe", "students")
