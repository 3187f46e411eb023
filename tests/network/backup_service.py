"""The backup of the systemd service has the configuration in /etc, and that of another node does not."""
import subprocess
import sys

from harness import ENV, FOLDER, JOTCHAIN

UNSHARE = ["unshare", "--map-root-user", "--mount"]
if subprocess.run([*UNSHARE, "true"]).returncode != 0:
    sys.exit(77)
subprocess.run([*UNSHARE, "bash", "-ec", """
    cp /etc/ld.so.cache "$1"
    mount -t tmpfs none /var/lib
    mount -t tmpfs none /etc
    cp "$1/ld.so.cache" /etc
    mkdir -p /etc/jotchain /var/lib/private/jotchain
    ln -s private/jotchain /var/lib/jotchain
    echo "# settings" > /etc/jotchain/jotchain.toml
    "$0" wallet new --home /var/lib/jotchain --no-recovery-sheet
    cp -a /var/lib/private/jotchain "$1/other"
    "$0" backup "$1/of_service" --home /var/lib/jotchain
    "$0" backup "$1/of_other" --home "$1/other"
    "$0" restore "$1/of_other" --home "$1/restored" --old-node-is-gone
    rm -r /etc/jotchain /var/lib/jotchain/*
    "$0" restore "$1/of_service" --home /var/lib/jotchain --old-node-is-gone > "$1/output"
    test ! -e /etc/jotchain
    $(grep -o 'install -D.*' "$1/output")
    grep -q settings /etc/jotchain/jotchain.toml""", JOTCHAIN, FOLDER], env=ENV, check=True)
assert not (FOLDER / "restored/etc").exists()
