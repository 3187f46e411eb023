"""scripts/release signs the package and the archive with a temporary key.  The commands in docs/INSTALLING.md accept
the result, and notice a changed file and another key.

The licences name each library whose headers or code are in the program."""
import json
import os
import pathlib
import platform
import re
import runpy
import shutil
import subprocess
import tempfile

from releases.packages import ROOT, find_new_archive, find_new_package

# How packaging/copyright names the libraries of FOREIGN in scripts/tidy.py.
LIBRARIES = {"CLI/": "CLI11", "boost/": "Boost", "p11-kit/": "pkcs11.h", "toml++/": "toml++", "libtorrent/": "libtorrent",
             "prometheus/": "prometheus-cpp", "jemalloc/": "jemalloc", "sqlite3.h": "SQLite", "openssl/": "OpenSSL",
             "libpq-fe.h": "libpq", "curl/": "libcurl", "unicode/": "ICU", "zip.h": "libzip", "expat.h": "Expat",
             "zlib.h": "zlib", "nlohmann/": "nlohmann", "cctz/": "CCTZ", "wslay/": "wslay"}


def run(*command, code=0, **options):
    result = subprocess.run([*map(str, command)], capture_output=True, text=True, **options)
    assert result.returncode == code, f"{command}: exit {result.returncode}\n{result.stdout}{result.stderr}"
    return result.stdout + result.stderr


def create_key(user):
    run("gpg", "--batch", "--passphrase", "", "--quick-generate-key", user, "ed25519", "sign")


def release(key, output, *options, code=0):
    return run(ROOT / "scripts/release", "--key", key, "--package", package, "--output", output, *options, code=code)


def verify(folder, code=0):
    guide = (ROOT / "docs/INSTALLING.md").read_text()
    return run("bash", "-ec", re.search(r"```bash\n(gpgv .*?)```", guide, re.S)[1], cwd=folder, code=code)


def offer_libc(folder: pathlib.Path, versions: dict[str, str]) -> None:
    """Gives apt a mirror with a version for each suffix of a suite.  So Debian's real updates cannot fail the test."""
    sources, architecture = "", run("dpkg", "--print-architecture").strip()
    for suffix, version in versions.items():
        suite = platform.freedesktop_os_release()["VERSION_CODENAME"] + suffix
        index = f"main/binary-{architecture}/Packages"
        (path := folder / "dists" / suite / index).parent.mkdir(parents=True, exist_ok=True)
        size = path.write_text(f"Package: libc6\nSource: glibc\nVersion: {version}\nArchitecture: {architecture}\n\n")
        (folder / "dists" / suite / "Release").write_text(
            f"Codename: {suite}\nSHA256:\n {run('sha256sum', path).split()[0]} {size} {index}\n")
        sources += f"deb [trusted=yes] file:{folder} {suite} main\n"
    (folder / "sources.list").write_text(sources)
    (folder / "apt.conf").write_text(f'Dir::Etc {{sourcelist "{folder}/sources.list"; sourceparts "/dev/null";}};')
    os.environ["APT_CONFIG"] = str(folder / "apt.conf")


def check_licences(text):
    lock = json.loads((ROOT / "web/package-lock.json").read_text())["packages"]
    bundled = [path.removeprefix("node_modules/") for path, about in lock.items() if path and not about.get("dev")]
    headers = runpy.run_path(str(ROOT / "scripts/tidy.py"))["FOREIGN"]
    for name in [*bundled, *(LIBRARIES[header] for header in headers), "fmt"]:
        assert name in text, f"packaging/copyright does not name {name}"
    used = {name for line in re.findall(r"^License: (.*)", text, re.M) for name in line.split(" and ")}
    assert used == set(re.findall(r"^License: (\S+)\n ", text, re.M)), "the text of a licence is missing"
    assert "TERMS AND CONDITIONS FOR USE" in text


def check_release(folder):
    create_key("Maintainer <maintainer@example.org>")
    create_key("Attacker <attacker@example.org>")
    create_key("Anonymous")
    good, forged = folder / "good", folder / "forged"
    assert "no secret key" in release("nobody@example.org", good, code=2)
    assert "several keys" in release("example.org", good, code=2)
    assert "no e-mail address" in release("Anonymous", good, code=2)
    assert "is not an archive of jotchain" in release("maintainer@example.org", good, "--archive", package, code=2)
    archive = find_new_archive()
    libc = run("dpkg-query", "--show", "--showformat=${source:Version}", "libc-bin")
    for versions, refusal in (({"": libc, "-security": f"{libc}+1"}, f"libc6 {libc}: Debian has {libc}+1"),
                              ({"": libc}, "cannot fetch the lists")):
        offer_libc(folder, versions)
        assert refusal in release("maintainer@example.org", good, "--archive", archive, code=2)
    offer_libc(folder, {"": libc, "-security": "2.0"})
    assert release("maintainer@example.org", good, "--archive", archive).splitlines()[-1] == str(good)
    assert "already exists" in release("maintainer@example.org", good, code=2)

    deb, = good.glob("*.deb")
    assert deb.read_bytes() == package.read_bytes() and re.fullmatch(r"jotchain_[\d.]+_debian-\d+_\w+", deb.stem)
    output = verify(good)
    assert 'Good signature from "Maintainer' in output and f"{deb.name}: OK" in output, output
    assert f"{archive.name}: OK" in output and "Name: libc6" in (good / "BUNDLED.txt").read_text(), output
    for name, program in (deb.stem, "usr/bin/jotchain"), (archive.name.removesuffix(".tar.gz"), "libexec/jotchain"):
        assert f"{name}.cdx.json: OK" in output and f'"{program}"' in (good / f"{name}.cdx.json").read_text(), output
    for signed in deb, good / archive.name:
        run("gpgv", "--keyring", good / "release-key.gpg", f"{signed}.asc", signed)
    (good / archive.name).unlink()  # people download only what they need
    verify(good)
    check_licences((good / "LICENSES.txt").read_text())
    assert "## Reporting a vulnerability" in (good / "SECURITY.md").read_text()
    assert "maintainer@example.org" in run("gpg", "--show-keys", good / "release-key.gpg")

    release("attacker@example.org", forged)
    shutil.copy(good / "release-key.gpg", forged)
    assert "No public key" in verify(forged, code=2)
    deb.write_bytes(deb.read_bytes() + b"x")
    assert f"{deb.name}: FAILED" in verify(good, code=1)
    (good / "SHA256SUMS").write_text(run("sha256sum", deb.name, cwd=good))
    assert "BAD signature" in verify(good, code=1)


package = find_new_package()
with tempfile.TemporaryDirectory() as temporary:
    os.environ |= {"GNUPGHOME": temporary, "LC_ALL": "C"}
    try:
        check_release(pathlib.Path(temporary))
    finally:
        run("gpgconf", "--kill", "gpg-agent")  # the one of this GNUPGHOME
