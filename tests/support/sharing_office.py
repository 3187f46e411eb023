"""The office of licensing_office.py, as `jotchain setup` makes it with the defaults of its page.

The script serves a browser as usual_register.py does."""
import json
import os
import urllib.request

from browser.office import ANNA
from browser.terminal import Setup
from harness import FOLDER, cache_passphrase_keys
from licensing_office import write_workbook
from usual_register import serve_browser

if __name__ == "__main__":
    cache_passphrase_keys()
    node = Setup("office", "--no-open")
    choices = {"name": "Licensing Office", "template": "none", "closed": True,
               "token": ANNA.registration_request(ANNA.name)}
    secret = node.address.rpartition("/")[2]
    headers = {"Authorization": f"Bearer {secret}", "Content-Type": "application/json"}
    request = urllib.request.Request(f"{node.api}/setup", json.dumps(choices).encode(), headers)
    urllib.request.urlopen(request, timeout=300).close()
    os.chdir(FOLDER)
    write_workbook(FOLDER / "Licensing.xlsx")
    serve_browser(node.wait_until_ready(), ANNA.wallet_file, "licences")
