"""Only the node in /var/lib/jotchain reads /etc/jotchain/jotchain.toml, and the unit overrides none of its settings.
The program sees directories of the test as /etc and /var/lib."""
import json
import re
import subprocess
import sys

from harness import ENV, FOLDER, JOTCHAIN, TESTS, jotchain

OWN_MOUNTS = ["unshare", "--map-root-user", "--mount"]
if subprocess.run([*OWN_MOUNTS, "true"]).returncode:
    print("skipped: this machine does not allow new namespaces")
    sys.exit(77)
(FOLDER / "etc/jotchain").mkdir(parents=True)
(FOLDER / "lib/private/jotchain").mkdir(parents=True)
(FOLDER / "lib/jotchain").symlink_to("private/jotchain")  # as systemd does for DynamicUser
(FOLDER / "etc/jotchain/jotchain.toml").write_text(jotchain("config", "example", "--service"))


def check(*arguments):
    script = f'mount --bind {FOLDER}/lib /var/lib && mount --bind {FOLDER}/etc /etc && exec "$@"'
    result = subprocess.run([*OWN_MOUNTS, "sh", "-c", script, "sh", JOTCHAIN, "config", "check", *arguments],
                            env=ENV, capture_output=True, text=True, timeout=120)
    assert result.returncode == 0, result
    return result


def changed_settings(*arguments):
    settings = json.loads(check("--json", *arguments).stdout)["settings"]
    return {key: setting["value"] for key, setting in settings.items() if setting["source"] != "default"}


for home in "/var/lib/jotchain", "/var/lib/jotchain/", "/var/lib/private/jotchain":
    assert changed_settings("--home", home) == {"api_port": 8001}, home
assert changed_settings() == changed_settings("--home", FOLDER / "second") == {}
assert "jotchain config check --home /var/lib/jotchain" in check().stderr

(FOLDER / "lib/jotchain/jotchain.toml").write_text("threads = 2")
assert changed_settings("--home", "/var/lib/jotchain") == {"threads": 2}
assert "/etc/jotchain/jotchain.toml was not read" in check("--home", "/var/lib/jotchain").stderr

unit = (TESTS.parent / "packaging/jotchain.service").read_text()
assert re.findall(r"^Environment=.*(?:JOTCHAIN|OPTIONS).*", unit, re.M) == ["Environment=JOTCHAIN_HOME=%S/jotchain"]
assert re.findall(r"^ExecStart=.*", unit, re.M) == ["ExecStart=/usr/bin/jotchain node $OPTIONS"]
