"""Writes the files of `scripts/record-answers record`.  Each line of one has a question, a tab and the answer."""
import argparse
import gzip
import json
import pathlib
import re
import subprocess
import urllib.parse
from collections.abc import Iterable, Iterator

from archives import LAST_RELEASE
from harness import FOLDER, JOTCHAIN, Node, fetch
from releases.register import open_register, wait_until_readable
from signin import Wallet

# Each has a table with private values.
REGISTERS = {"register": "members", "faculty": "results", "full": "clients", "outside": "members"}
LIVES_PER_PAIR_OF_WORLDS = 20
Answer = tuple[str, str]


def write_answers(path: pathlib.Path, answers: Iterable[Answer]) -> None:
    with gzip.open(path, "wt", compresslevel=1) as file:
        file.writelines(f"{question}\t{answer}\n" for question, answer in sorted(set(answers)))


def list_paths(node: Node) -> Iterator[str]:
    yield from ("/v1/collections", "/v1/rights", "/v1/attention/views", "/v1/published", "/v1/functions",
                "/v1/change-log/private?limit=200")
    for contract in node.get("/v1/contracts")["contracts"]:
        yield f"/v1/contracts/{contract['name']}"
        for table in contract["collections"]:
            yield from (f"/v1/{kind}/{table}?limit=50" for kind in ("records", "private"))
            yield f"/v1/totals/{table}/private"
            status, body = fetch(f"{node.api}/v1/records/{table}?limit=15",
                                 headers={"Authorization": f"Bearer {node.api_key()}"})
            for record in json.loads(body)["records"] if status == 200 else []:  # An index has no list.
                yield f"/v1/private/{table}/{urllib.parse.quote(record['key'], safe='')}/history"
        for view in contract["description"].get("views", []):
            name = urllib.parse.quote(view["name"])
            yield f"/v1/private/{view['collection']}?view={name}&limit=50"
            yield f"/published/{view['collection']}/{name}"


def list_commands(node: Node) -> Iterator[tuple[str, ...]]:
    yield from (("actions",), ("contract", "list"), ("rights", "show"), ("change-log", "--limit", "200"))
    for contract in node.get("/v1/contracts")["contracts"]:
        yield from (("contract", "types", contract["name"], flag) for flag in ("--typescript", "--python"))
        yield from (("actions", action) for action in contract["functions"])
        for table in contract["collections"]:
            yield from (("state", table), ("export", table), ("totals", table))
    sources = sorted(str(path) for path in pathlib.Path().glob("*.jot"))
    yield from (("contract", "diff", source) for source in sources)
    yield from (("contract", "diff", source, "--from", other) for source in sources for other in sources)


def ask_register(name: str, table: str) -> Iterator[Answer]:
    node, facts = open_register(LAST_RELEASE, name, FOLDER / name)
    wait_until_readable(node.start("--member", "--alone", mine=False), table)
    bearers = {"operator": node.api_key()} | {who: Wallet(who).log_in(node) for who in facts.get("partial", [])}
    for path in list_paths(node):
        for who, bearer in bearers.items():
            status, body = fetch(node.api + path, headers={"Authorization": f"Bearer {bearer}"})
            yield f"{who} {path}", json.dumps(f"{status} {body.decode(errors='replace')}")
    for command in list_commands(node):
        result = subprocess.run([JOTCHAIN, *command, "--home", node.home], env=node.env, capture_output=True,
                                text=True, check=False, timeout=300)
        printed = f"{result.returncode} {result.stdout}{result.stderr}".replace(str(FOLDER), "")
        yield " ".join(command), json.dumps(printed.replace(node.api, ""))
    node.kill()


def ask_life(seed: int, *options: str) -> Iterator[Answer]:
    program = pathlib.Path(JOTCHAIN).with_name("random_lives")
    result = subprocess.run([program, str(seed), "1", "--whole", "--answers", *options], capture_output=True,
                            text=True, errors="replace", check=False)
    if result.returncode != 0:
        print(result.stderr)
    yield "exit status", str(result.returncode)
    yield from re.findall(r"^answer\t(.*)\t(.*)$", result.stdout, re.MULTILINE)


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("program")
    parser.add_argument("folder", type=lambda text: pathlib.Path(text).resolve())
    parser.add_argument("--lives", type=int, default=200)
    options = parser.parse_args()
    options.folder.mkdir(exist_ok=True)
    # The registers come last, because they set the clock of all further processes.
    parts = {f"life_{seed}": ask_life(seed) for seed in range(1, options.lives + 1)}
    parts |= {f"worlds_{seed}": ask_life(seed, "--two-worlds")
              for seed in range(1, options.lives // LIVES_PER_PAIR_OF_WORLDS + 1)}
    parts |= {name: ask_register(name, table) for name, table in REGISTERS.items()}
    for name, answers in parts.items():
        if not (path := options.folder / f"{name}.gz").exists():  # An interrupted recording continues.
            write_answers(path, list(answers))


if __name__ == "__main__":
    main()
