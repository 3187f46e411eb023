"""A token of SoftHSM2 in the folder of the test."""
import pathlib
import subprocess

from harness import ENV, FOLDER
from keyfiles import write_line

MODULE = "/usr/lib/softhsm/libsofthsm2.so"
PIN = "pin-739104"
PIN_FILE = write_line("pin", PIN)
(FOLDER / "tokens").mkdir()
ENV["SOFTHSM2_CONF"] = str(write_line("softhsm2.conf", f"directories.tokendir = {FOLDER}/tokens"))
subprocess.run(["softhsm2-util", "--init-token", "--free", "--label", "office", "--pin", PIN, "--so-pin", "officer"],
               env=ENV, check=True, capture_output=True)
TOKEN, = (FOLDER / "tokens").iterdir()


def find_module(name):
    return next(pathlib.Path("/usr/lib").glob(f"*/pkcs11/{name}.so"))


def uri(key, module=MODULE, pin_file=PIN_FILE):
    return f"pkcs11:token=office;object={key}?module-path={module}" + (f"&pin-source=file:{pin_file}" if pin_file else "")


def pkcs11_tool(*arguments):
    """Runs the tool of OpenSC, logged in to the token."""
    return subprocess.run(["pkcs11-tool", "--module", MODULE, "--token-label", "office", "--login", "--pin", PIN,
                           *arguments], env=ENV, check=True, capture_output=True, text=True).stdout


def remove_token():
    TOKEN.rename(FOLDER / "removed")


def insert_token():
    (FOLDER / "removed").rename(TOKEN)
