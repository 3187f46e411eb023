"""The usual register behind the Caddy of the archive, with the Caddyfile of the archive.  It serves a browser as
usual_register.py does.  The file `caddy_url` has the address, and the view `Gallery` has 60 pictures."""
import pathlib
from concurrent.futures import ThreadPoolExecutor

from attached import wait_for_files
from browser.attachments import write_png
from caddy import run_shipped_caddy
from harness import FOLDER, Node
from laboratories import register_contract
from usual_register import restart, serve_browser, start_usual_register

PICTURES = 60
UPLOADS_PER_WALLET = 4  # The node refuses a further one.
SOURCE = """contract gallery version 1;
collection works { key id: int; picture: file(1 MB); create by admin; }
view "Gallery" = works publish id, picture;"""


def add_picture(node: Node, number: int) -> None:
    node.cli("submit", "create_work", f"id={number}", f"picture=@{write_png(f'{number}.png', 20 + number)}")


if __name__ == "__main__":
    node = start_usual_register()
    register_contract(node, SOURCE)
    stored = node.status()["attachments"]["stored"]
    with ThreadPoolExecutor(UPLOADS_PER_WALLET) as pool:
        list(pool.map(lambda number: add_picture(node, number), range(PICTURES)))
    wait_for_files(node, stored=stored + PICTURES)
    with run_shipped_caddy(node, FOLDER) as url:
        pathlib.Path("caddy_url").write_text(url)
        restart(node, "members", "--api-proxy", "--api-origin", url)
        serve_browser(node, node.home / "wallet.jwe", "members")
