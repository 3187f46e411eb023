"""Lists what programs can rely on: commands, options, settings, routes, members of answers, metrics, and the functions
of the libraries.  The list maps each subject, such as `command wallet new`, to a set of words."""
import importlib
import inspect
import json
import re
import subprocess
import sys

import archives  # noqa: F401
from harness import jotchain

LIST_JAVASCRIPT = """
const library = await import(process.argv[1]), listed = {};
const members = (object) => object && ![Object.prototype, Function.prototype, Error, Error.prototype].includes(object)
  ? [...Object.getOwnPropertyNames(object), ...members(Object.getPrototypeOf(object))] : [];
const automatic = ["constructor", "length", "name", "prototype"];
for (const [name, value] of Object.entries(library)) {
  listed[name] = [typeof value];
  if (typeof value !== "function" || !/^class/.test(value)) continue;
  listed[name].push(...[...members(value), ...members(value.prototype)].filter((one) => !automatic.includes(one)),
    ...Object.keys(library).filter((base) => library[base].isPrototypeOf(value)).map((base) => `extends:${base}`));
}
console.log(JSON.stringify(listed));
"""


def read_sections(page):
    return dict(re.findall(r"^(\S.*):\n((?:  .*\n)+)", page + "\n", re.MULTILINE))


def read_help_pages(*command):
    """Returns the help of a command and of all commands below it, by their words."""
    pages = {command: jotchain(*command, "--help")}
    if not command and "jotchain help --all" in pages[command]:  # up to 0.4.0, --help has all commands
        pages[command] = jotchain("help", "--all")
    for heading, text in read_sections(pages[command]).items():
        if heading not in ("Arguments", "Options", "Example"):
            for name in re.findall(r"^  ([a-z-]+) ", text, re.MULTILINE):
                pages |= read_help_pages(*command, name)
    return pages


def list_commands():
    """An option that takes a value ends with `=`.  An argument is its position."""
    pages = read_help_pages() | read_help_pages("changes")  # the help lists it as `proposals`
    for command, page in pages.items():
        sections = read_sections(page)
        arguments = re.findall(r"^  \S", sections.get("Arguments", ""), re.MULTILINE)
        words = {str(position + 1) for position in range(len(arguments))}
        for names, value in re.findall(r"^  (-\S+)( [A-Z]| \w+\|)?", sections["Options"], re.MULTILINE):
            for name in names.split(","):
                words |= {name.replace("[no-]", negation) + "=" * bool(value) for negation in ("", "no-")}
        yield " ".join(("command jotchain", *command)), words
    yield "settings", set(re.findall(r"^#? ?(\w+) = ", jotchain("config", "example"), re.MULTILINE))


def list_members(document, schema, path="", visiting=()):
    """Yields PATH:TYPE for each member, and PATH! for those that are always present."""
    if not isinstance(schema, dict):
        return
    if (reference := schema.get("$ref")) and reference not in visiting:
        yield from list_members(document, resolve(document, schema), path, (*visiting, reference))
    kinds = schema.get("type", "any")
    yield from (f"{path}:{kind}" for kind in (kinds if isinstance(kinds, list) else [kinds]) if path and kind != "any")
    yield from (f"{path}.{name}!" for name in schema.get("required", ()))
    for name, member in schema.get("properties", {}).items():
        yield f"{path}.{name}"
        yield from list_members(document, member, f"{path}.{name}", visiting)
    yield from list_members(document, schema.get("items"), f"{path}[]", visiting)
    yield from list_members(document, schema.get("additionalProperties"), f"{path}.*", visiting)
    for part in *schema.get("allOf", ()), *schema.get("anyOf", ()), *schema.get("oneOf", ()), schema.get("then"):
        yield from list_members(document, part, path, visiting)


def resolve(document, item):
    if "$ref" not in item:
        return item
    for name in item["$ref"].split("/")[1:]:
        document = document[name]
    return document


def list_routes():
    document = json.loads(jotchain("openapi"))

    def members_of(message):
        for kind, content in resolve(document, message).get("content", {}).items():
            yield kind
            yield from list_members(document, content.get("schema"))

    problems = set()
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            route = f"{method.upper()} {re.sub('{[^}]*}', '{}', path)}"
            parameters = [resolve(document, parameter) for parameter in operation.get("parameters", ())]
            yield f"route {route}", {f"{one['in']}:{one['name']}" for one in parameters if one["in"] != "path"} | {
                word for word in members_of(operation.get("requestBody", {})) if not word.endswith("!")}
            for status, response in operation["responses"].items():
                if status.startswith("2"):
                    yield f"answer {route} {status}", set(members_of(response))
                else:
                    problems |= set(members_of(response))
    yield "answer of an error", problems


def list_metrics():
    page = jotchain("metrics", "--reference")
    for name, kind, labels in re.findall(r"^\| `(\w+)` \| (\w+) \|(.*?)\|", page, re.MULTILINE):
        yield f"metric {name}", {kind, *(f"label:{label}" for label in re.findall(r"\w+", labels))}


def list_parameters(function):
    """`needs:N` counts the required parameters."""
    parameters = inspect.signature(function).parameters.values()
    words = {f"needs:{sum(one.default is one.empty and 'VAR_' not in one.kind.name for one in parameters)}"}
    for position, one in enumerate(parameters):
        words.add({"POSITIONAL_OR_KEYWORD": f"{position}:{one.name}", "KEYWORD_ONLY": one.name, "VAR_POSITIONAL": "*",
                   "VAR_KEYWORD": "**"}[one.kind.name])
    return words


def list_python(sources):
    sys.path.insert(0, str(sources / "clients/python"))
    for name, value in vars(importlib.import_module("jotchain")).items():
        if inspect.isfunction(value):
            yield f"python {name}", list_parameters(value)
        elif inspect.isclass(value):
            yield f"python {name}", {f"extends:{base.__name__}" for base in value.__mro__[1:-1]}
            for member, function in inspect.getmembers(value, inspect.isfunction) + inspect.getmembers(
                    value, inspect.ismethod):
                is_constructor = member == "__init__" and not issubclass(value, Exception)
                if is_constructor or not member.startswith("_"):
                    yield f"python {name}.{member}", list_parameters(function)


def list_javascript(sources):
    listed = subprocess.check_output(["node", "--input-type=module", "--eval", LIST_JAVASCRIPT,
                                      sources / "clients/js/src/node.js"])
    return ((f"javascript {name}", set(words)) for name, words in json.loads(listed).items())


def list_interface(sources):
    """`sources` is the directory with clients/."""
    return dict([*list_commands(), *list_routes(), *list_metrics(), *list_python(sources), *list_javascript(sources)])


def write_interface(interface):
    return "".join(" ".join([subject, "|", *sorted(words)]) + "\n" for subject, words in sorted(interface.items()))


def find_removed(released, interface):
    """Returns what the text of `write_interface` has, and `interface` lacks."""
    removed = []
    for subject, words in (line.split(" |") for line in released.splitlines()):
        if subject not in interface:
            removed.append(subject)
        else:
            removed += [f"{subject}: {word}" for word in words.split() if word not in interface[subject]]
    return removed
