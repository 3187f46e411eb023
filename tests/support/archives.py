"""The files that releases have written.  They are in archives, because git keeps neither modes nor empty
folders."""
import json
import pathlib
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]
HERE = ROOT / "tests/released"
CERTIFICATE_SCRIPT = ROOT / "tests/support/releases/certificate.mjs"


def find_releases(file):
    """Returns the releases whose folders have this file."""
    releases = sorted(path.parent.name for path in HERE.glob(f"*/{file}"))
    assert releases, file
    return releases


LAST_RELEASE = "347afac"
FORMAT_0 = "48123db"  # its networks need a migration
RELEASES = [release for release in find_releases("files.tar.xz") if release != FORMAT_0]
CLOSED_RELEASES = find_releases("closed.tar.xz")
REGISTER_RELEASES = find_releases("register.tar.xz")


def pack(folder, release, name="files"):
    subprocess.run(["tar", "--create", "--use-compress-program=xz -8", "--sort=name", "--owner=0", "--group=0",
                    "--numeric-owner", "--file", HERE / release / f"{name}.tar.xz", "--directory", folder, "."],
                   check=True)


def unpack(release, folder, name="files"):
    folder.mkdir()
    subprocess.run(["tar", "--extract", "--preserve-permissions", "--no-same-owner",
                    "--file", HERE / release / f"{name}.tar.xz", "--directory", folder], check=True)
    return folder


def write_released_source(release: str, file: str, folder: pathlib.Path) -> pathlib.Path:
    """Writes a source of a release into the folder.  `file` is its path in that release."""
    lines = map(json.loads, (HERE / release / "sources.jsonl").read_text().splitlines())
    path = folder / pathlib.Path(file).name
    path.write_text(next(line["source"] for line in lines if line["file"] == file))
    return path
