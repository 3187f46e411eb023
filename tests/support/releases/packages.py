"""Builds Debian packages, of these sources and of earlier releases."""
import fcntl
import os
import pathlib
import platform
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "jotchain/releases"


def skip(why):
    print("skipped:", why)
    sys.exit(77)


def run(*command, **options):
    result = subprocess.run([*map(str, command)], capture_output=True, text=True, check=False, **options)
    assert result.returncode == 0, f"{command}: exit {result.returncode}\n{result.stdout}{result.stderr}"
    return result.stdout


def build_package(sources, **environment):
    return sources / run(sources / "scripts/package", env=os.environ | environment).splitlines()[-1]


def find_new_package():
    """Returns what the test package_built has built, or the package that $JOT_NEW_PACKAGE names."""
    built = (ROOT / "build/release/package").glob("jotchain_*.deb")
    return pathlib.Path(os.environ.get("JOT_NEW_PACKAGE") or next(built, None) or build_package(ROOT))


def find_new_archive():
    """Returns the portable archive of that package, or the one that $JOT_NEW_ARCHIVE names."""
    if named := os.environ.get("JOT_NEW_ARCHIVE"):
        return pathlib.Path(named)
    version = run("dpkg-deb", "--field", find_new_package(), "Version").strip()
    archive = ROOT / f"build/jotchain-{version}-linux-{platform.machine()}.tar.gz"
    assert archive.exists(), f"{archive} is missing. scripts/package makes it, or says why it cannot."
    return archive


def extract_old_sources(release, folder, *paths):
    if subprocess.run(["git", "-C", ROOT, "cat-file", "-e", release], capture_output=True, check=False).returncode:
        skip(f"the history does not contain the commit {release}")
    folder.mkdir(exist_ok=True)
    run("git", "-C", ROOT, "archive", "--output", f"{folder}/sources.tar", release, *paths)
    run("tar", "-xf", "sources.tar", cwd=folder)
    return folder


def build_old_package(release):
    """Builds it once, and keeps it for all checkouts.  You can also put the package of the release there."""
    system = platform.freedesktop_os_release().get("VERSION_CODENAME")
    kept = CACHE / f"{release}_{system}.deb"
    if kept.exists():  # the lock may be held for the build of another release
        return kept
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(CACHE / "lock", "w") as lock, tempfile.TemporaryDirectory(dir=CACHE) as folder:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not kept.exists():
            sources = extract_old_sources(release, pathlib.Path(folder))
            needs_debians_tools = not (sources / "cmake/clang_with_gcc.cmake").exists()
            path = "/usr/sbin:/usr/bin" if needs_debians_tools else os.environ["PATH"]
            build_package(sources, PATH=path).rename(kept)
    return kept
