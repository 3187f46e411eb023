"""The SBOMs of the package and of the archive pass the schema of CycloneDX, and agree with the files beside them."""
import hashlib
import json
import platform
import re
from pathlib import Path
from urllib.parse import urljoin

import jsonschema
import pytest

from foreign import npm
from releases.packages import ROOT, find_new_archive, find_new_package, run


@pytest.fixture(scope="module")
def package(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("package")
    run("dpkg-deb", "--extract", find_new_package(), folder)
    return folder


@pytest.fixture(scope="module")
def archive(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("archive")
    run("tar", "-xf", find_new_archive(), "-C", folder, "--strip-components=1")
    return folder


@pytest.fixture(params=["package", "archive"])
def unpacked(request: pytest.FixtureRequest) -> Path:
    return request.getfixturevalue(request.param)


@pytest.fixture(scope="module")
def validator() -> jsonschema.Draft7Validator:
    folder = npm.install("cyclonedx") / "@cyclonedx/cyclonedx-library/res/schema"
    schema = json.loads((folder / "bom-1.6.SNAPSHOT.schema.json").read_text())
    # The resolver would download a schema that it does not find here.
    store = {urljoin(schema["$id"], path.name): json.loads(path.read_text()) for path in folder.glob("*.json")}
    return jsonschema.Draft7Validator(schema, resolver=jsonschema.RefResolver.from_schema(schema, store=store))


def read_sbom(folder: Path) -> dict:
    (path,) = folder.glob("**/share/doc/jotchain/sbom.cdx.json")
    return json.loads(path.read_text())


def list_components(sbom: dict) -> list[dict]:
    return [sbom["metadata"]["component"], *sbom["components"]]


def find_component(sbom: dict, name: str) -> dict:
    (component,) = (component for component in list_components(sbom) if component["name"] == name)
    return component


def is_binary(path: Path) -> bool:
    """The manual's own pictures and compressed texts do not count."""
    return path.is_file() and not path.name.endswith((".webp", ".1.gz", "changelog.gz")) and b"\0" in path.read_bytes()


def test_sbom_passes_the_schema(unpacked: Path, validator: jsonschema.Draft7Validator) -> None:
    validator.validate(read_sbom(unpacked))


@pytest.mark.parametrize(("true", "false"), [('"id": "MIT"', '"id": "Expat"'), ('"content": "', '"content": "0'),
                                             ('"purl"', '"url"'), ('"library"', '"module"'), ("urn:uuid:", "")])
def test_falsified_sbom_fails(package: Path, validator: jsonschema.Draft7Validator, true: str, false: str) -> None:
    assert not validator.is_valid(json.loads(json.dumps(read_sbom(package)).replace(true, false, 1)))


def test_each_binary_file_has_one_component_with_its_hash(unpacked: Path) -> None:
    listed = [(file["name"], file["hashes"][0]["content"])
              for component in list_components(read_sbom(unpacked)) for file in component.get("components", [])]
    found = [(str(path.relative_to(unpacked)), hashlib.sha256(path.read_bytes()).hexdigest())
             for path in unpacked.rglob("*") if is_binary(path) or path.name == "tzdata.zi"]
    assert found and sorted(listed) == sorted(found)


def test_npm_packages_are_those_of_the_web_application_without_its_tools(unpacked: Path) -> None:
    lock = json.loads((ROOT / "web/package-lock.json").read_text())["packages"]
    expected = {path.removeprefix("node_modules/"): about["version"]
                for path, about in lock.items() if path and not about.get("dev")}
    assert expected == {component["name"]: component["version"] for component in read_sbom(unpacked)["components"]
                        if component.get("purl", "").startswith("pkg:npm/")}
    assert not list(unpacked.rglob("node_modules")), "the libraries for clients must bring no packages along"


def test_libraries_of_headers_are_listed_without_those_of_the_tests(unpacked: Path) -> None:
    sbom = read_sbom(unpacked)
    for name, licence in ("libcli11-dev", "BSD-3-Clause"), ("nlohmann-json3-dev", "MIT"):
        component = find_component(sbom, name)
        assert component["version"] == run("dpkg-query", "--show", "--showformat=${source:Version}", name)
        assert component["licenses"] == [{"license": {"id": licence}}]
    assert "gtest" not in json.dumps(sbom)


def test_debians_parts_name_their_system_and_their_source_package(unpacked: Path) -> None:
    """tests/long/sbom_scanners_test.py shows that scanners need this."""
    sbom = read_sbom(unpacked)
    system, library = find_component(sbom, "debian"), find_component(sbom, "libssl-dev")
    assert (system["type"], system["version"]) == ("operating-system", platform.freedesktop_os_release()["VERSION_ID"])
    assert library["purl"].startswith("pkg:deb/debian/openssl@")
    assert {one["name"]: one["value"] for one in library["properties"]} == {
        "aquasecurity:trivy:SrcName": "openssl", "syft:package:metadataType": "dpkg-db-entry",
        "syft:metadata:source": "openssl"}


def test_libtorrent_is_the_pinned_one_and_not_that_of_the_system(unpacked: Path) -> None:
    pin = dict(re.findall(r"^libtorrent_(\w+)=(.*)", (ROOT / "packaging/libtorrent/pin.sh").read_text(), re.M))
    (component,) = (part for part in list_components(read_sbom(unpacked)) if "libtorrent" in part["name"])
    assert component["version"] == pin["version"] and pin["sha256"] in component["purl"]
    assert component["licenses"] == [{"license": {"id": "BSD-3-Clause"}}] and "patch" in component["pedigree"]["notes"]
    (program,) = unpacked.glob("**/bin/jotchain")
    assert re.search(rf"^libtorrent +{pin['version'].partition('-')[0]} \(built in\)$", run(program, "--version"), re.M)
    assert "libtorrent" not in run("dpkg-deb", "--field", find_new_package(), "Depends")


def test_clang_has_built_the_program(package: Path) -> None:
    tools = (package / "usr/share/doc/jotchain/BUILT_WITH.txt").read_text()
    assert re.search(r"^clang-22 ", tools, re.M) and not re.search(r"^g\+\+", tools, re.M)


def test_program_loads_the_standard_library_that_it_brings(package: Path) -> None:
    loaded = re.search(r"libstdc[+][+][.]so[.]6 => (.*) [(]", run("ldd", package / "usr/bin/jotchain"))[1]
    assert Path(loaded).resolve() == package / "usr/lib/jotchain/libstdc++.so.6"


def test_standard_library_has_the_version_of_gcc(unpacked: Path) -> None:
    assert find_component(read_sbom(unpacked), "libstdc++")["version"] == run("g++", "-dumpfullversion").strip()


def test_each_part_of_the_archive_belongs_to_its_program(archive: Path) -> None:
    sbom = read_sbom(archive)
    names = {component["bom-ref"]: component["name"] for component in list_components(sbom)}
    assert len(names) == len(list_components(sbom))
    parts = {names[row["ref"]]: {names[ref] for ref in row["dependsOn"]} for row in sbom["dependencies"]}
    assert {"libc6", "preact", "caddy", "restic"} <= parts["jotchain"]
    assert "golang-github-caddyserver-certmagic" in parts["caddy"] - parts["restic"]
    assert "golang-github-restic-chunker" in parts["restic"] - parts["caddy"]
    assert set(re.findall(r"^Name: (.*)", (archive / "BUNDLED.txt").read_text(), re.M)) <= set.union(*parts.values())
    assert [file["name"] for file in find_component(sbom, "libsqlite3-0")["components"]] == ["lib/libsqlite3.so.0"]
