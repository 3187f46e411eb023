"""The usual register with a last block that is two days ahead.

The script serves a browser as usual_register.py does."""
import time

from releases.register import set_clock
from usual_register import restart, serve_browser, start_usual_register

AHEAD_SECONDS = 2 * 86_400

if __name__ == "__main__":
    node = start_usual_register()
    set_clock(time.time() + AHEAD_SECONDS)
    restart(node, "members")
    node.cli("submit", "update_member", "id=M010", "city=Early", "reason=Wrong clock", "--final")
    set_clock(time.time() - AHEAD_SECONDS)
    restart(node, "members")
    serve_browser(node, node.home / "wallet.jwe", "members")
