"""Clients from stock generators use the usual register without a patch, and pandas reads a table from its URL."""
import json
import pathlib
import shutil
import time

import pytest

from foreign import npm
from harness import ENV, Node, fetch
from jotchain import Client, Wallet
from jotchain.disclosures import join_sd_jwt
from libraries import run
from service_accounts import add_account
from usual_register import start_usual_register

PROGRAMS = npm.HERE / "generators"
DOTNET = shutil.which("dotnet") or ""
MEMBER = {"section": "Chess", "joined": "2025-03-17", "name": "Ada Byron", "street": "Quay 1", "postcode": "24103",
          "city": "Kiel", "email": "ada@example.org", "phone": "0431 1", "born": "1990-12-10", "iban": "DE02 1203",
          "fee": "4.5", "children": 0, "newsletter": False, "notes": "Stays"}
LISTED = "Ada Byron,7.50,Stays,2\n"

needs_dotnet = pytest.mark.skipif(not DOTNET, reason="The SDK of .NET 8 is not installed")


@pytest.fixture(scope="module")
def register() -> Node:
    return start_usual_register()


@pytest.fixture(scope="module")
def key(register: Node) -> str:
    return add_account(register).key


def save_document(url: str, key: str, folder: pathlib.Path) -> pathlib.Path:
    status, document = fetch(url, headers={"Authorization": f"Bearer {key}"})
    assert status == 200, document
    (folder / "openapi.json").write_bytes(document)
    return folder / "openapi.json"


def run_dotnet(*arguments: object) -> str:
    return str(run(DOTNET, *arguments, DOTNET_SYSTEM_GLOBALIZATION_INVARIANT="1"))


def compile_with_nswag(document: pathlib.Path, source: str, json_library: str) -> pathlib.Path:
    """Calls the compiler without a project, which would need NuGet.  NSwag comes with Newtonsoft.Json."""
    folder, nswag = document.parent, npm.install("generators") / "nswag/bin/binaries/Net80"
    run_dotnet(nswag / "dotnet-nswag.dll", "openapi2csclient", f"/input:{document}", f"/output:{folder}/Client.cs",
               "/namespace:Generated", f"/JsonLibrary:{json_library}", "/GenerateOptionalParameters:true",
               "/GenerateOptionalPropertiesAsNullable:true", "/GenerateJsonMethods:true")
    root = pathlib.Path(DOTNET).resolve().parent
    libraries = [*max(root.glob("packs/Microsoft.NETCore.App.Ref/8.*")).glob("ref/*/*.dll"),
                 shutil.copy(nswag / "Newtonsoft.Json.dll", folder)]
    run_dotnet(max(root.glob("sdk/*/Roslyn/bincore/csc.dll")), f"-out:{folder}/program.dll", "-warn:0",
               f"-define:{json_library}", *(f"-reference:{library}" for library in libraries),
               folder / "Client.cs", PROGRAMS / "Settings.cs", PROGRAMS / source)
    (folder / "program.runtimeconfig.json").write_text(json.dumps(
        {"runtimeOptions": {"framework": {"name": "Microsoft.NETCore.App", "version": "8.0.0"}}}))
    return folder / "program.dll"


def test_typescript_uses_a_table(register: Node, key: str, tmp_path: pathlib.Path) -> None:
    document, packages = save_document(f"{register.api}/v1/tables/openapi.json", key, tmp_path), npm.install()
    (tmp_path / "node_modules").symlink_to(npm.install("generators"))
    run(tmp_path / "node_modules/.bin/openapi-typescript", document, "--output", tmp_path / "register.d.ts")
    run(packages / ".bin/tsc", "--strict", "--skipLibCheck", "--target", "es2022", "--module", "nodenext",
        "--typeRoots", packages / "@types", "--types", "node", shutil.copy(PROGRAMS / "members.mts", tmp_path))
    assert run("node", tmp_path / "members.mjs", register.api, key, json.dumps(MEMBER | {"id": "T1"})) == LISTED


@needs_dotnet
@pytest.mark.parametrize("json_library", ["NewtonsoftJson", "SystemTextJson"])
def test_nswag_uses_a_table(register: Node, key: str, tmp_path: pathlib.Path, json_library: str) -> None:
    document = save_document(f"{register.api}/v1/tables/openapi.json", key, tmp_path)
    program = compile_with_nswag(document, "Members.cs", json_library)
    assert run_dotnet(program, register.api, key, json.dumps(MEMBER | {"id": json_library})) == LISTED


@needs_dotnet
@pytest.mark.parametrize("json_library", ["NewtonsoftJson", "SystemTextJson"])
def test_nswag_signs_in_and_submits(register: Node, key: str, tmp_path: pathlib.Path, json_library: str) -> None:
    document = save_document(f"{register.api}/v1/openapi.json", key, tmp_path)
    program = compile_with_nswag(document, "Node.cs", json_library)
    client, wallet = Client(register.api), Wallet.open(register.home / "wallet.jwe", ENV["JOTCHAIN_PASSPHRASE"])
    client.sign_in(wallet)
    action = client.prepare_update("members", "M020", {"notes": json_library}, reason="A note")
    transaction = join_sd_jwt(*client.sign_transaction(wallet, action))
    nonce, now = client.request("/v1/login/challenge")["nonce"], int(time.time())
    login = wallet.sign_token("login+jwt", {"aud": register.api, "nonce": nonce, "scope": "private", "iat": now,
                                            "exp": now + 600})
    assert run_dotnet(program, register.api, login, transaction) == "pending,in_block,M020\n"
    assert client.record("members", "M020", private=True)["notes"] == json_library


def test_pandas_reads_a_table_from_its_url(register: Node, key: str) -> None:
    pandas = pytest.importorskip("pandas")
    url, headers = f"{register.api}/v1/tables/members", {"Authorization": f"Bearer {key}"}
    table = pandas.read_csv(f"{url}?format=csv", storage_options=headers, index_col="id")
    page = json.loads(fetch(url, headers=headers)[1])
    first = page["records"][0]
    assert len(table) == page["total"] > len(page["records"])
    assert [*table.loc[first["id"], ["name", "city", "born"]]] == [first["name"], first["city"], first["born"]]
