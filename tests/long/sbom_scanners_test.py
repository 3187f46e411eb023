"""Trivy, OSV-Scanner and Grype find bundled libraries in the SBOM of the archive.  They run offline, with advisories of
our own.  conda-forge has these programs, and a case is skipped unless its program is in the PATH."""
import json
import os
import platform
import shutil
from pathlib import Path

import pytest

from advisories import write_for_grype, write_for_osv_scanner, write_for_trivy
from releases.packages import find_new_archive, run

SYSTEM = platform.freedesktop_os_release()["VERSION_ID"]
# The archive lacks the first three corrections, and has the last two.  The version of zlib has an epoch.
FIXED = {"openssl": "99", "libtorrent-rasterbar": "99", "zlib": "2:0", "sqlite3": "1", "icu": "1"}
EXPECTED = {"OWN-openssl", "OWN-libtorrent-rasterbar", "OWN-zlib"}


@pytest.fixture
def sbom(tmp_path: Path) -> Path:
    path = tmp_path / "archive.cdx.json"
    path.write_text(run("tar", "-xOf", find_new_archive(), "--wildcards", "*/sbom.cdx.json"))
    return path


@pytest.mark.skipif(not shutil.which("trivy"), reason="Trivy is not installed")
def test_trivy(sbom: Path, tmp_path: Path) -> None:
    write_for_trivy(tmp_path / "cache", SYSTEM, FIXED)
    report = json.loads(run("trivy", "sbom", "--cache-dir", tmp_path / "cache", "--skip-db-update", "--offline-scan",
                            "--skip-version-check", "--disable-telemetry", "--format", "json", sbom))
    found = [fault for result in report["Results"] for fault in result.get("Vulnerabilities", [])]
    assert {fault["VulnerabilityID"] for fault in found} == EXPECTED
    assert any(fault["PkgName"].startswith("libssl3") for fault in found)


@pytest.mark.skipif(not shutil.which("osv-scanner"), reason="OSV-Scanner is not installed")
def test_osv_scanner(sbom: Path, tmp_path: Path) -> None:
    write_for_osv_scanner(tmp_path / "cache", SYSTEM, FIXED)
    report = json.loads(run("sh", "-c", 'osv-scanner scan source --offline --format json -L "$0"; test $? = 1', sbom,
                            env=os.environ | {"OSV_SCANNER_LOCAL_DB_CACHE_DIRECTORY": str(tmp_path / "cache")}))
    assert {fault["id"] for result in report["results"] for package in result["packages"]
            for fault in package["vulnerabilities"]} == EXPECTED


@pytest.mark.skipif(not shutil.which("grype"), reason="Grype is not installed")
def test_grype(sbom: Path, tmp_path: Path) -> None:
    write_for_grype(tmp_path / "cache", SYSTEM, FIXED)
    offline = dict.fromkeys(("GRYPE_CHECK_FOR_APP_UPDATE", "GRYPE_DB_AUTO_UPDATE", "GRYPE_DB_VALIDATE_AGE",
                             "GRYPE_DB_VALIDATE_BY_HASH_ON_START"), "false")
    report = json.loads(run("grype", f"sbom:{sbom}", "--output", "json",
                            env=os.environ | offline | {"GRYPE_DB_CACHE_DIR": str(tmp_path / "cache")}))
    assert {match["vulnerability"]["id"] for match in report["matches"]} == EXPECTED
    assert any(match["artifact"]["name"].startswith("libssl3") for match in report["matches"])
