"""Builds Debian packages, of these sources and of the last release."""
import os
import pathlib
import platform
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
OLD_COMMIT = "eab3a6f0326601e8586f81a3eada7c93f70b49f5"


def skip(why):
    print("skipped:", why)
    sys.exit(77)


def run(*command, **options):
    result = subprocess.run([*map(str, command)], capture_output=True, text=True, check=False, **options)
    assert result.returncode == 0, f"{command}: exit {result.returncode}\n{result.stdout}{result.stderr}"
    return result.stdout


def build_package(sources):
    return sources / run(sources / "scripts/package").splitlines()[-1]


def extract_old_sources(folder, *paths):
    if subprocess.run(["git", "-C", ROOT, "cat-file", "-e", OLD_COMMIT], capture_output=True, check=False).returncode:
        skip(f"the history does not contain the commit {OLD_COMMIT}")
    run("git", "-C", ROOT, "archive", "--output", f"{folder}/sources.tar", OLD_COMMIT, *paths)
    run("tar", "-xf", "sources.tar", cwd=folder)


def build_old_package():
    """Builds it once, and keeps it in build/package/.  $JOT_OLD_PACKAGE names a package that already exists."""
    if given := os.environ.get("JOT_OLD_PACKAGE"):
        return given
    if platform.freedesktop_os_release().get("VERSION_CODENAME") != "bookworm":
        skip("the last release builds only on Debian 12")
    kept = ROOT / f"build/package/{OLD_COMMIT}.deb"
    if kept.exists():
        return kept
    kept.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=kept.parent) as folder:
        extract_old_sources(folder)
        build_package(pathlib.Path(folder)).rename(kept)
    return kept
