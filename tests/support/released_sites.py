"""Serves a browser with the faculty that releases/record_sites.py has recorded, as usual_register.py does."""
from archives import LAST_RELEASE
from harness import FOLDER, cache_passphrase_keys
from releases.fixtures import find_beside
from releases.register import open_register, wait_until_readable
from usual_register import serve_browser

cache_passphrase_keys()
first, _ = open_register(LAST_RELEASE, "sites", FOLDER / "sites")
find_beside(first.start(), "second").start("--vote", "--peer", f"127.0.0.1:{first.port}", mine=False)
serve_browser(wait_until_readable(first, "results"), first.home / "wallet.jwe", "results")
