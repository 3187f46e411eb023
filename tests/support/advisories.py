"""Writes databases of advisories for Trivy, OSV-Scanner and Grype, so that they scan without a network."""
import contextlib
import json
import sqlite3
import struct
import zipfile
from pathlib import Path

PAGE_BYTES = 65_536
LEAF, META, FREE_LIST = 2, 4, 16  # the kinds of pages
# The tables of Grype's database of model 6, with the columns that its queries name
GRYPE_TABLES = {
    "db_metadata": "build_timestamp datetime, model, revision, addition", "blobs": "id, value", "providers": "id",
    "vulnerability_handles": "id, name, status, provider_id, blob_id", "packages": "id, ecosystem, name",
    "operating_systems": "id, name, release_id, major_version, minor_version, label_version, codename, channel",
    "affected_package_handles": "id, vulnerability_id, operating_system_id, package_id, blob_id",
    "unaffected_package_handles": "id, vulnerability_id, operating_system_id, package_id, blob_id",
    "operating_system_specifier_overrides": "alias", "package_specifier_overrides": "ecosystem",
    "package_cpes": "package_id, cpe_id", "cpes": "id", "known_exploited_vulnerability_handles": "id, cve",
    "epss_metadata": "date", "epss_handles": "id, cve", "cwe_handles": "id, cve"}
Bucket = dict[str, "Bucket | str"]


def _write_leaf(bucket: Bucket, number: int = 0) -> bytes:
    """Returns a page of bbolt, the format of Trivy's database.  Each inner bucket stands in the value of its key."""
    elements, data = b"", b""
    for index, (key, value) in enumerate(sorted(bucket.items())):
        is_bucket = isinstance(value, dict)
        encoded = bytes(16) + _write_leaf(value) if isinstance(value, dict) else value.encode()
        elements += struct.pack("<4I", is_bucket, 16 * (len(bucket) - index) + len(data), len(key), len(encoded))
        data += key.encode() + encoded
    return struct.pack("<QHHI", number, LEAF, len(bucket), 0) + elements + data


def _write_meta(number: int) -> bytes:
    """Page 2 is the list of free pages, and page 3 the root."""
    meta = struct.pack("<4I5Q", 0xED0CDAED, 2, PAGE_BYTES, 0, 3, 0, 2, 4, number)
    checksum = 0xCBF29CE484222325
    for byte in meta:  # FNV-1a
        checksum = (checksum ^ byte) * 0x100000001B3 % 2**64
    return struct.pack("<QHHI", number, META, 0, 0) + meta + struct.pack("<Q", checksum)


def write_for_trivy(cache: Path, system: str, fixed_versions: dict[str, str]) -> None:
    """`system` is the number of a release of Debian.  Each source package gets the advisory OWN-NAME."""
    advisories: Bucket = {name: {f"OWN-{name}": json.dumps({"FixedVersion": fixed})}
                          for name, fixed in fixed_versions.items()}
    details: Bucket = {f"OWN-{name}": json.dumps({"Severity": "HIGH"}) for name in fixed_versions}
    root = _write_leaf({f"debian {system}": advisories, "vulnerability": details}, 3)
    pages = _write_meta(0), _write_meta(1), struct.pack("<QHHI", 2, FREE_LIST, 0, 0), root
    (cache / "db").mkdir(parents=True)
    (cache / "db/trivy.db").write_bytes(b"".join(page.ljust(PAGE_BYTES, b"\0") for page in pages))
    (cache / "db/metadata.json").write_text('{"Version": 2}')


def write_for_osv_scanner(cache: Path, system: str, fixed_versions: dict[str, str]) -> None:
    """Takes the arguments of write_for_trivy."""
    for ecosystem in "Debian", "npm":
        (cache / "osv-scanner" / ecosystem).mkdir(parents=True)
        zipfile.ZipFile(cache / "osv-scanner" / ecosystem / "all.zip", "w").close()
    with zipfile.ZipFile(cache / "osv-scanner/Debian/all.zip", "w") as database:
        for name, fixed in fixed_versions.items():
            affected = {"package": {"ecosystem": f"Debian:{system}", "name": name},
                        "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": fixed}]}]}
            database.writestr(f"OWN-{name}.json", json.dumps(
                {"id": f"OWN-{name}", "modified": "2025-01-01T00:00:00Z", "affected": [affected]}))


def write_for_grype(cache: Path, system: str, fixed_versions: dict[str, str]) -> None:
    """Takes the arguments of write_for_trivy."""
    rows: list[tuple[object, ...]] = [("db_metadata", "2025-01-01 00:00:00+00:00", 6, 1, 4), ("providers", "debian"),
                                      ("operating_systems", 1, "debian", "debian", system, "", "", "", "")]
    for number, (name, fixed) in enumerate(fixed_versions.items(), 1):
        ranges = [{"version": {"type": "dpkg", "constraint": f"< {fixed}"}}]
        rows += [("blobs", 2 * number, json.dumps({"id": f"OWN-{name}"})),
                 ("blobs", 2 * number + 1, json.dumps({"ranges": ranges})),
                 ("vulnerability_handles", number, f"OWN-{name}", "active", "debian", 2 * number),
                 ("packages", number, "deb", name),
                 ("affected_package_handles", number, number, 1, number, 2 * number + 1)]
    (cache / "6").mkdir(parents=True)
    (cache / "6/import.json").write_text(json.dumps({"digest": "xxh64:0", "client_version": "v6.1.4"}))
    with contextlib.closing(sqlite3.connect(cache / "6/vulnerability.db")) as database, database:
        for table, columns in GRYPE_TABLES.items():
            database.execute(f"CREATE TABLE {table} ({columns})")
        for table, *values in rows:
            database.execute(f"INSERT INTO {table} VALUES ({','.join('?' * len(values))})", values)
