"""One node of an empty closed network of protocol version 3.  Ivo's wallet is in the working directory.
The script serves a browser as usual_register.py does."""
import os

from browser.office import ANNA, IVO, create_office
from harness import FOLDER, cache_passphrase_keys
from usual_register import serve_browser

if __name__ == "__main__":
    cache_passphrase_keys()
    node = create_office("Town Hall", *IVO.registration(""), template="none", closed=True, protocol=3).start("--alone")
    (FOLDER / f"{IVO.name}.jwe").symlink_to(IVO.wallet_file)
    os.chdir(FOLDER)
    serve_browser(node, ANNA.wallet_file, "files")
