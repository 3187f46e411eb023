"""The files that releases have written.  They are in archives, because git keeps neither modes nor empty folders.
Import this module before the harness."""
import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
RELEASES = sorted(path.parent.name for path in HERE.glob("*/interface.txt"))
sys.path.insert(0, str(HERE.parent / "functional"))


def pack(folder, release):
    subprocess.run(["tar", "--create", "--xz", "--sort=name", "--owner=0", "--group=0", "--numeric-owner",
                    "--file", HERE / release / "files.tar.xz", "--directory", folder, "."], check=True)


def unpack(release, folder):
    folder.mkdir()
    subprocess.run(["tar", "--extract", "--preserve-permissions", "--no-same-owner",
                    "--file", HERE / release / "files.tar.xz", "--directory", folder], check=True)
    return folder
