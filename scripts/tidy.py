#!/usr/bin/python3
"""Checks the C++ sources against the module declarations of the layers in src/, and the layers of web/src.

tidy.py ROOT          prints every violation; exit status 1 if there is one
tidy.py --self-test   creates violations in a temporary directory and must find each
tidy.py --longest     prints the longest files and functions, which may need another structure
"""
import json
import os
import pathlib
import re
import sys
import tempfile
from collections.abc import Iterator

# Headers that a pure module may not use: clock, disk, network, threads, random numbers, output.
IMPURE = set(
    "atomic chrono condition_variable cstdio ctime filesystem format fstream future iostream mutex "
    "print random semaphore shared_mutex stop_token syncstream thread time.h stdio.h unistd.h "
    "pthread.h openssl/rand.h".split())
PURE_LAYERS = {"foundation", "protocol", "language", "core"}
EXEMPT = {"src/foundation/base/assert.cpp"}  # ends the process with a message
# Pure code that starts no threads, but that several threads call.  It may include these headers.
THREAD_SAFE = ("chain_store hash_index/run ledger/checked_bytes base/latest base/work_counter registers/catalog "
               "admission/look_index")
LOCKS = {"atomic", "mutex"}
# The only places that may include the headers of a third-party library.
FOREIGN = {"libtorrent/": "swarm", "boost/": "http", "jemalloc/": "node/storage/store_tasks",
           "sqlite3.h": "read_model/sqlite read_model/page_checksums",
           "openssl/": "base jose wallet os/random http/http_tls swarm/tls swarm/encrypted/file_cipher"
                       " vouchers/signed_note vouchers/time_stamp webhooks/signature oidc/signature",
           "CLI/": "cli/command_line", "nlohmann/": "oidc/provider_text", "p11-kit/": "wallet/pkcs11",
           "toml++/": "cli/config_file", "prometheus/": "node/serving/metrics_text",
           "unicode/": "text", "libpq-fe.h": "postgres/connection", "curl/": "http/outside_curl http/http_client",
           "zip.h": "sheets/zip_file", "expat.h": "sheets/xml_reader", "zlib.h": "archive/deflate", "cctz/": "zones",
           "wslay/": "tunnel/frames"}
# Inside these folders, a part may include only the parts before it.  Files that are not listed are free.
LAYERS = {"src/app/node": "files auth peers storage vouching serving snapshot loop node",
          "programs/jotchain": "cli commands"}
# A folder of web/src may import only from those before it.  This includes types and dynamic imports.
WEB_LAYERS = ("texts ui state widgets files registers forms bulk records certificates members audit account sign_on "
              "import designer rights sharing inbox documents buttons faculty table notary network guide home "
              "transcripts shell setup verify").split()
# The page gets contracts as the node has parsed them.  Only its offline verifiers read a stored description.
WEB_VERIFIERS = ("verify/", "certificates/check/", "certificates/rows.ts", "registers/places.ts")
WEB_DESCRIPTION = re.compile(
    r'\b(memberOf|partOf)\(([^()]|\([^()]*\))*"(actions|certificate|checks|collections|computed|defaults|derived|'
    r'description|forms|initial|labels|member|powerful_roles|predecessors|replaced|rights|schema|signs|singular|'
    r'unique|variable|views|was)"|client\.contracts\(|/v1/contracts|\bcontract\??\.collections\b|\)\.entry\b|'
    r'\bContract\b[^;]*"jotchain/types"|"jotchain/(sign_offs|collection_description)|exists\(\$\{|revision > 1')
# It also gets the types of columns and arguments.  These files read a schema that comes from no answer of the node.
WEB_SCHEMA_READERS = (*WEB_VERIFIERS, "members/signed_arguments.ts")
WEB_SCHEMA = re.compile(
    r'\b(propertiesOf|privateSchema|fileLimits|readDecimalRange)\(|\b[sS]chema\)?[?!]?\.\w|"(properties|enum|format)"|'
    r'\bparams[?!]?\.(properties|required)\b|\.enum\b|\b(minLength|maxLength|minItems|maxItems)\b(?!=)')
# To a clerk, "public" sounds like the internet.  Values that colleagues can read are "not private".
WEB_TEXTS = re.compile(r"/texts[/_](en|de)[/._]")
SAYS_PUBLIC = re.compile(r"(?<![\w.])(public\b|öffentlich)", re.IGNORECASE)
PRINTS = re.compile(r"\b(stdout|stderr|std::c(out|err|log)|(fmt|std)::print(ln)?|(?<![.>])(printf|puts)(?=\())\b")
MAY_PRINT = "log store/system_disk"  # the second one ends the process with a message
# Only the module os may close descriptors, sync files and start processes.  Classes have their own `close` and `fork`,
# so these two count only with `::`, or with the arguments of the system call.
OS_CALLS = re.compile(r"(?<![\w.>:])(::close|close(?=\(\w*(?:fd|descriptor|socket|pipe))|::fork|fork(?=\(\))|"
                      r"(?:std)?(?:::)?(?:fsync|fdatasync|syncfs|renameat2|vfork|posix_spawnp?|popen|system|"
                      r"exec[lv]p?e?|waitpid))\(")
# Only these know the stored shape of a private value, because they seal, open or prove one.  All others get the state of
# a cell from registers/cell.hpp and registers/cell_history.hpp.
PRIVATE_SHAPE = re.compile(r'"\.\.\.\\?"|\bdigest_in\(')
KNOWS_PRIVATE_SHAPE = (
    "private_data statements certificates registers/cell registers/cell_history registers/row registers/schema "
    "registers/library_types lang/cursor workbench/private_values records/read_notes records/totals "
    "read_model/record_index linked/cell_reader attachments/file_value own_views/originals client/argument_fields "
    "registers/correction tables/dry_runner node/action_log admission/record_guards")
# Only the compiler, the protocol and the parser read the description of a contract.  Answers of the API have some of its
# keys too, so these are the ones that none has, the ways into it, and the text of a check.
DESCRIPTION_KEY = re.compile(
    r'\b(find|\w+_or_(null|none|empty)|number_or|list_texts|\w+_of)\([^;]*?"(any_owner|checks|computed|create_defaults|'
    r'defaults|hints|initial|not_author|predecessors|replaced|rights|signs|singular|unique|verb|was)"|'
    r'\bpart_or_null\([^;]*\{"(collections|description)",|\bmembers_or_none\([^;]*"collections"|'
    r'\bread_(utc_offset|generation)\(|\$\.(signs|was|defaults)|"exists\(|\|\| revision > 1')
# A verifier reads a description as SPEC says.  The designer writes checks into a source, and a report has `collections`.
READS_DESCRIPTIONS = "lang statements/versions design/conversion design/member_edits lives/readings"
KEEPS_STATE = "registers/catalog"  # It remembers the results of a pure function.
PRINTS_DOTS = "cli/man_page records/state"  # in a text for people
TOPICS_MAX = 32  # in one folder; a header, its source and its test are one topic
MEANINGLESS = {"util", "utils", "common", "misc", "helpers"}
COLUMNS = 100
STATE = re.compile(r"^\s*(thread_local|static(?!_assert)(?!\s+(const|constexpr|consteval|"
                   r"constinit const|inline const)\b)(?![^=;{]*\())")
# Only these folders and files may name the collections, members and actions of a template (contracts/README.md).
TEMPLATE_FOLDERS = ("src/tasks/certificates/", "src/testing/sim/", "programs/sim/", "src/app/devnet/demo/",
                    "programs/jotchain/commands/records/site.", "programs/jotchain/commands/access/browser_login.",
                    "programs/jotchain/commands/development/enrolment_counts.",
                    "src/tasks/notary/", "src/language/statements/incidents.", "src/testing/lives/",
                    "src/language/registers/differences/office_difference.")
# Names in templates that also have a general meaning.
GENERAL_NAMES = set(
    "account after amount average began block by candidates certificate certificates changed_by changes checked choice "
    "closed closes count credential day description due email ended file foreign from height held id issue joined key "
    "kid kind last left left_out location manufacturer mark member members metadata missing name new_id next no "
    "number office option owner parts picture pins place position proposal proposals proven published quorum reason "
    "record remarks replaces result results root run serial sha256 since size start state steps subject time to unit "
    "url usual vote voters votes waiting wallet whole withdraw wording year yes".split())
MODULE = re.compile(r"^jot_module\(([^)]*)\)", re.M)
KEYWORDS = {"PURE", "HOT", "TESTING", "USES", "LINKS", "TESTS_USE", "TESTS_LINK"}


def words_after(words, keyword):
    if keyword not in words:
        return set()
    rest = words[words.index(keyword) + 1:]
    end = next((i for i, word in enumerate(rest) if word in KEYWORDS), len(rest))
    return set(rest[:end])


def read_modules(root, out):
    """Returns {name: (is pure, used modules, modules that only tests use)} and {name: layer}."""
    layers = re.findall(r"^add_subdirectory\((\w+)\)", (root / "src/CMakeLists.txt").read_text(), re.M)
    declared = [(layer, *declaration.split()) for layer in layers for declaration in
                MODULE.findall(re.sub(r"#.*", "", (root / f"src/{layer}/CMakeLists.txt").read_text()))]
    modules, layer_of = {}, {name: layer for layer, name, *_ in declared}
    for layer, name, *words in declared:
        at = f"src/{layer}/CMakeLists.txt: {name}"
        uses, tests_use = words_after(words, "USES"), words_after(words, "TESTS_USE")
        for used in sorted(uses | {one for one in tests_use if layer_of.get(one) != "testing"}):
            if layers.index(layer_of.get(used, layer)) > layers.index(layer):
                out.append(f"{at} cannot use {used}, because {layer_of[used]} is a higher layer")
            elif used in uses and used not in modules:
                out.append(f"{at} uses {used}, which must be declared before it")
        if layer in PURE_LAYERS and "PURE" not in words:
            out.append(f"{at} must be PURE, as its layer is")
        modules[name] = ("PURE" in words, uses, tests_use)
    return modules, layer_of


def is_in(where, module, homes):
    """A home is a module, or the path of a file without its extension."""
    return any(module == home or f"{home}." in where for home in homes.split())


def check_include(where, module, line, modules, header, test, used):
    at = f"{where[0]}:{where[1]}"
    pure, uses, tests_use = modules.get(module, (False, set(modules), set()))
    if m := re.match(r'\s*#\s*include\s+"([^"]+)"', line):
        first = m[1].split("/")[0]
        if first == "tests":
            return [] if test or module == "test_node" else [f"{at}: only tests may include {m[1]}"]
        if "/" not in m[1]:
            return [] if module == "programs" else [f'{at}: write the module: #include "module/…"']
        if not test:
            used.add((module, first))
        if module == "programs" or first == module:
            return []
        if first not in uses and not (test and first in tests_use):
            return [f"{at}: {module} does not declare that it uses {first}"]
        if pure and first in modules and not modules[first][0] and not test:
            return [f"{at}: {module} is pure, but {first} is not"]
    if m := re.match(r"\s*#\s*include\s+<([^>]+)>", line):
        out = []
        forbidden = IMPURE - LOCKS if is_in(where[0], module, THREAD_SAFE) else IMPURE
        if pure and not test and (m[1] in forbidden or m[1].startswith("sys/")):
            out.append(f"{at}: {module} is pure and cannot include <{m[1]}>")
        for prefix, homes in FOREIGN.items():
            if m[1].startswith(prefix) and not is_in(where[0], module, homes) and not test:
                out.append(f"{at}: only {homes} may include <{m[1]}>")
            if m[1].startswith(prefix) and header:
                out.append(f"{at}: <{m[1]}> must not appear in a public header")
        return out
    return []


def check_layers(name, line):
    for folder, layers in LAYERS.items():
        own = re.match(rf"{folder}/(\w+)", name)
        used = re.match(rf'#include "{re.sub("^src/[a-z]+/", "", folder)}/(\w+)', line)
        order = layers.split()
        if own and used and {own[1], used[1]} <= set(order) and order.index(used[1]) > order.index(own[1]):
            yield f"{own[1]} is below {used[1]} and cannot include it"


def check_web_layers(root: pathlib.Path) -> Iterator[str]:
    """The entry points in web/src itself may import from any folder, and no folder may import them."""
    web = root / "web/src"
    for path in sorted(web.glob("*/**/*.ts*")):
        own = path.relative_to(web).parts[0]
        if own not in WEB_LAYERS:
            yield f"{path.relative_to(root)}: add the folder {own} to WEB_LAYERS"
            continue
        allowed = [*WEB_LAYERS[:WEB_LAYERS.index(own) + 1], ".."]
        for target in re.findall(r"""\b(?:from|import)\s*\(?\s*["'`](\.[^"'`]*)""", path.read_text()):
            used = os.path.relpath(path.parent / target, web).split("/")[0]
            if used not in allowed:
                yield f"{path.relative_to(root)}: {own} is below {used} and cannot import {target}"


def check_web_descriptions(root: pathlib.Path) -> Iterator[str]:
    for path in sorted((root / "web/src").rglob("*.ts*")):
        name = str(path.relative_to(root))
        if not name.removeprefix("web/src/").startswith(WEB_VERIFIERS) and (
                found := WEB_DESCRIPTION.search(path.read_text())):
            yield (f"{name}: do not read the stored description of a contract, as in {' '.join(found[0].split())}. "
                   "Use the types of state/descriptions.ts, and let the node add what they lack.")
        if not name.removeprefix("web/src/").startswith(WEB_SCHEMA_READERS) and (
                found := WEB_SCHEMA.search(path.read_text())):
            yield f"{name}: do not read a JSON Schema, as in {found[0]}. Use the `type` that the node serves."


def check_web_texts(root: pathlib.Path) -> Iterator[str]:
    for path in sorted((root / "web/src").rglob("*.ts")):
        name = str(path.relative_to(root))
        if WEB_TEXTS.search(name):
            for text in filter(SAYS_PUBLIC.search, re.findall(r'"[^"\n]*"|`[^`]*`', path.read_text())):
                yield f"{name}: say “not private” in {text}"


def check_folders(root):
    for folder in sorted({path.parent for path in sources(root)}):
        topics = {re.sub(r"_(test|fixture)$", "", path.stem) for path in folder.iterdir()}
        if len(topics) > TOPICS_MAX:
            yield f"{folder.relative_to(root)}/: {len(topics)} topics; the limit is {TOPICS_MAX}. Add subfolders."


def template_names(root: pathlib.Path) -> set[str]:
    names = set()
    for path in root.glob("contracts/**/*.jot"):
        source = re.sub(r'//.*|"(\\.|[^"])*"', "", path.read_text().partition("\ntest ")[0])
        names.update(re.findall(r"\b(?:collection|action) (\w+)", source), re.findall(r"(\w+)\??:", source))
    for path in root.glob("contracts/*/template.json"):
        names.update(json.loads(path.read_text()).get("words", {}))
    return names - GENERAL_NAMES


def sources(root):
    for folder in ("src", "programs"):
        if (root / folder).is_dir():
            yield from (p for p in sorted((root / folder).rglob("*")) if p.suffix in (".cpp", ".hpp"))


def check(root):
    out = [*check_folders(root), *check_web_layers(root), *check_web_descriptions(root), *check_web_texts(root)]
    used = set()
    (modules, layer_of), reserved = read_modules(root, out), template_names(root)
    for path in sources(root):
        name = str(path.relative_to(root))
        layer, module = f"{name}/".split("/")[1:3] if name.startswith("src/") else (None, "programs")
        test = path.stem.endswith(("_test", "_fixture")) or path.stem == "test_network"
        # The name of an internal header ends with _lt, _boost, _curl or _icu if it contains types of that library.
        header = path.suffix == ".hpp" and not path.stem.endswith(("_lt", "_boost", "_curl", "_icu"))
        if layer_of.get(module) != layer:
            out.append(f"{name}: src/{layer}/CMakeLists.txt has no jot_module({module})")
            continue
        if path.stem in MEANINGLESS or module in MEANINGLESS:
            out.append(f"{name}: choose a name that says what the file contains")
        pure = module in modules and modules[module][0]
        for number, line in enumerate(path.read_text().splitlines(), 1):
            if len(line) > COLUMNS:
                out.append(f"{name}:{number}: {len(line)} columns; the limit is {COLUMNS}")
            if name in EXEMPT:
                continue
            out += check_include((name, number), module, line, modules, header, test, used)
            out += [f"{name}:{number}: {fault}" for fault in check_layers(name, line) if not test]
            may_print = test or module == "programs" or is_in(name, module, MAY_PRINT)
            code = re.sub(r'"(\\.|[^"])*"|//.*', "", line)
            if not test and module != "os" and (call := OS_CALLS.search(code)):
                out.append(f"{name}:{number}: only os may call {call[1]}. Use os/file, os/whole_file or os/process.")
            if not may_print and PRINTS.search(code):
                out.append(f"{name}:{number}: a module cannot print. Return the text, or use the module log.")
            if not test and not name.startswith(TEMPLATE_FOLDERS):
                out += [f"{name}:{number}: only a template may know {word}. Read it from a description or from "
                        "template.json. If the word has a general meaning here, add it to GENERAL_NAMES."
                        for word in re.findall(r'(?<!\\)"(\w+)"', line.partition("// ")[0]) if word in reserved]
            if (not test and layer != "protocol" and PRIVATE_SHAPE.search(line.partition("// ")[0])
                    and not is_in(name, module, f"{KNOWS_PRIVATE_SHAPE} {PRINTS_DOTS}")):
                out.append(f"{name}:{number}: do not decide by the shape of a private value. Use registers/cell.hpp.")
            if (not test and layer != "protocol" and "/registers/parser/" not in name
                    and DESCRIPTION_KEY.search(line.partition("// ")[0]) and not is_in(name, module, READS_DESCRIPTIONS)):
                out.append(f"{name}:{number}: only registers/parser reads a description. Use registers/register.hpp.")
            if pure and not test and STATE.match(line) and not is_in(name, module, KEEPS_STATE):
                out.append(f"{name}:{number}: {module} is pure and cannot keep state: {line.strip()}")
    for module, (_, uses, _) in modules.items():
        for unused in sorted(uses - {b for a, b in used if a == module}):
            out.append(f"src/{layer_of[module]}/CMakeLists.txt: {module} declares that it uses {unused}, "
                       "but no file does")
    return out


def functions(lines):
    """(first line, length) of each function: from a line that ends in `) {` to the `}` at its indent."""
    start, indent = 0, ""
    for number, line in enumerate(lines, 1):
        if not start:
            m = re.match(r"^(\s{0,4})\S.*\)[\w\s&]*(?:->[^{]*)?\{$", line)
            if m and not re.match(r"^\s*(if|for|while|switch|else|do|\}|const auto|auto|EXPECT|ASSERT)\b", line):
                start, indent = number, m[1]
        elif line.startswith(indent + "}"):
            yield start, number - start
            start = 0


def print_longest(root):
    files, bodies = [], []
    for path in sources(root):
        lines = path.read_text().splitlines()
        name = path.relative_to(root)
        files.append((len(lines), str(name)))
        bodies += [(length, f"{name}:{start}") for start, length in functions(lines)]
    for title, rows in (("files", files), ("functions", bodies)):
        print(f"longest {title}, in lines")
        for length, name in sorted(rows, reverse=True)[:12]:
            print(f"{length:6} {name}")


def self_test():
    planted = {
        "src/protocol/rules/a.cpp": ["#include <chrono>", "rules is pure and cannot include <chrono>"],
        "src/protocol/rules/b.cpp": ["static int calls = 0;", "cannot keep state"],
        "src/foundation/base/c.cpp": ['#include "rules/a.hpp"', "base does not declare that it uses rules"],
        "src/protocol/rules/util.cpp": ["int a;", "choose a name"],
        "src/protocol/rules/d.cpp": ["#include <libtorrent/session.hpp>", "only swarm may include"],
        "src/protocol/rules/e.cpp": ["thread_local int n;", "cannot keep state"],
        "src/app/node/f.hpp": ["#include <boost/asio.hpp>", "in a public header"],
        "src/protocol/rules/g.cpp": ["// " + "x" * 100, "columns"],
        "src/protocol/rules/j.cpp": ['#include "j.hpp"', "write the module"],
        "src/protocol/rules/k.cpp": ['#include "tests/keys.hpp"', "only tests may include"],
        "src/app/node/k.cpp": ["#include <CLI/CLI.hpp>",
                           "only cli/command_line may include"],
        "src/app/node/m.cpp": ["#include <openssl/ssl.h>", "only base jose"],
        "src/protocol/rules/l.cpp": ['#include "node/f.hpp"', "does not declare that it uses node"],
        "src/app/node/n.cpp": ['std::cerr << "hello";', "cannot print"],
        "src/app/node/o.cpp": ['#include "programs/jotchain/cli/io.hpp"', "does not declare that it uses programs"],
        "src/app/node/files/p.cpp": ['#include "node/loop.hpp"', "files is below loop"],
        "programs/jotchain/cli/q.cpp": ['#include "programs/jotchain/commands/a.hpp"', "cli is below commands"],
        "src/app/node/r.cpp": ['if (member == "isbn") return;', "only a template may know isbn"],
        "src/app/node/shape.cpp": ['if (cell.find("...")) return;', "the shape of a private value"],
        "src/app/node/shape_too.cpp": ["return contract::digest_in(cell);", "the shape of a private value"],
        "src/app/node/key.cpp": ['if (entry.find("signs")) return;', "only registers/parser reads a description"],
        "src/app/node/path.cpp": ['part_or_null(contract, {"collections", name});', "only registers/parser reads"],
        "src/app/node/check.cpp": ["""return check == "exists(" + name + ')';""", "only registers/parser reads"],
        "src/app/node/closes.cpp": ["::close(file);", "only os may call ::close"],
        "src/app/node/closes_too.cpp": ["close(descriptor_);", "only os may call close"],
        "src/app/node/syncs.cpp": ["check(fdatasync(file));", "only os may call fdatasync"],
        "programs/jotchain/forks.cpp": ["if (fork() == 0) return;", "only os may call fork"],
        "web/src/ui/s.tsx": ['import type {Query} from "../state/query";', "ui is below state"],
        "web/src/state/deep/t.ts": ['await import("../../home/page");', "state is below home"],
        "web/src/table/w.ts": ['memberOf(find(name),\n  "checks");', "do not read the stored description"],
        "web/src/table/x.ts": ["await client.contracts();", "do not read the stored description"],
        "web/src/table/y.ts": ['if (column.schema.type === "integer") return;', "do not read a JSON Schema"],
        "web/src/table/z.ts": ["const names = called.params.required;", "do not read a JSON Schema"],
        "web/src/texts/en/a.ts": ['const texts = {public: "It is public."};', "say “not private”"],
        "web/src/buttons/texts_de.ts": ["const text = `Öffentlich: ${names}`;", "say “not private”"],
        "web/src/unlisted/u.ts": ["export {};", "add the folder unlisted"],
        "src/foundation/CMakeLists.txt": ["jot_module(base PURE USES node)", "because app is a higher layer"],
        "src/protocol/CMakeLists.txt": ["jot_module(rules PURE USES base)\njot_module(clock)", "clock must be PURE"],
        "src/protocol/node/v.cpp": ["int a;", "has no jot_module(node)"],
        "src/app/CMakeLists.txt": ["jot_module(node USES base)", "node declares that it uses base"],
    }
    with tempfile.TemporaryDirectory() as folder:
        root = pathlib.Path(folder)
        for name, (text, _) in planted.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text + "\n")
        (root / "src/CMakeLists.txt").write_text(
            "".join(f"add_subdirectory({layer})\n" for layer in ("foundation", "protocol", "app")))
        (root / "contracts").mkdir()
        (root / "contracts/library.jot").write_text("collection books: { isbn?: string; };")
        for number in range(TOPICS_MAX):
            (root / f"src/foundation/base/topic{number}.cpp").touch()
        planted["src/foundation/base/:"] = ["", "topics; the limit"]
        found = check(root)
    missed = [n for n, (_, want) in planted.items() if not any(n in f and want in f for f in found)]
    if not missed:
        print(f"{len(planted)} violations created, {len(planted)} found")
    return [f"not found: {name}" for name in missed]


if __name__ == "__main__":
    if "--longest" in sys.argv:
        print_longest(pathlib.Path(__file__).resolve().parent.parent)
        sys.exit()
    faults = self_test() if "--self-test" in sys.argv else check(pathlib.Path(sys.argv[1]))
    if faults:
        print(*faults, sep="\n")
    sys.exit(bool(faults))
