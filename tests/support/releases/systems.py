"""Makes minimal systems of Debian with debootstrap, and keeps them in build/package."""
import os
import pathlib
import platform
import shutil
import tempfile

from releases.packages import ROOT, run, skip

WORK = ROOT / "build/package"
RELEASE = platform.freedesktop_os_release().get("VERSION_CODENAME")


def list_package_sources() -> list[tuple[str, str]]:
    """Returns (address, suite) for each archive of this release in the package sources of this machine."""
    targets = run("apt-get", "indextargets", "--format", "$(SITE) $(RELEASE) $(COMPONENT)", "Created-By: Packages")
    return [(site, suite) for site, suite, part in map(str.split, targets.splitlines())
            if suite in (RELEASE, f"{RELEASE}-updates", f"{RELEASE}-security") and part == "main"]


def require_debootstrap() -> None:
    if os.geteuid() != 0 or not shutil.which("debootstrap"):
        skip("root and debootstrap are needed")
    if RELEASE not in [suite for _, suite in list_package_sources()]:
        skip("the package sources of this machine do not contain its release of Debian")


def make_minimal_system(release: str, *packages: str) -> pathlib.Path:
    """Returns a tar file of the system with these further packages.  Only the first call needs the network."""
    kept = WORK / f"{'+'.join([release, *packages])}.tar"
    WORK.mkdir(parents=True, exist_ok=True)
    if not kept.exists():
        site = next(site for site, suite in list_package_sources() if suite == RELEASE)
        included = ",".join([*packages, *(["ca-certificates"] if site.startswith("https") else [])])
        unfinished = kept.with_suffix(".unfinished")
        with tempfile.TemporaryDirectory() as temporary:
            folder = f"{temporary}/root"
            # A failure must leave no mount in the folder that is then removed.
            run("unshare", "--mount", "debootstrap", "--variant=minbase",
                *([f"--include={included}"] if included else []), release, folder, site)
            run("tar", "-C", folder, "--exclude=./var/cache/apt/archives/*.deb", "-cf", unfinished, ".")
        unfinished.rename(kept)
    return kept


def unpack_minimal_system(release: str, folder: pathlib.Path, *packages: str) -> None:
    """Writes that system to a new folder."""
    folder.mkdir(parents=True)
    run("tar", "-C", folder, "-xpf", make_minimal_system(release, *packages))
