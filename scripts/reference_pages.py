#!/usr/bin/python3
"""reference_pages.py [PROGRAM] [--check]: writes the generated pages of the manual.

COMMANDS.md and METRICS.md come from the program, and so does CONFIGURATION.md below its mark.  In ERRORS.md, the status
of each code, and the number and the text of each rule, come from the tables in the sources.  The advice is written in
that page, and the program embeds it.  The table of files in BEHAVIOUR.md comes from the sources too.

The default program is build/release/jotchain.  With --check, the script changes nothing, and fails if a page is out
of date."""
import re
import subprocess
import sys
from pathlib import Path

from node_files import NODE_FILES

ROOT = Path(__file__).resolve().parents[1]
DOCS = ROOT / "docs"
SETTINGS_MARK = "<!-- scripts/reference_pages.py writes the rest of this page from `jotchain config reference`. -->"
FILES_MARK = "<!-- scripts/reference_pages.py writes this table from src/platform/store/node_files.def. -->"
COMMANDS_INTRODUCTION = """# Commands

<!-- scripts/reference_pages.py writes this page from `jotchain manual`. -->

This page lists all commands of `jotchain`. Each one prints the same with `--help`, and so does `man jotchain`.
Without `--home`, a command uses the data directory `~/.jotchain` and its running node.
"""
ROFF_ESCAPES = {r"\-": "-", r"\(aq": "'", r"\(dq": '"', r"\(ga": "`", r"\(ti": "~", r"\&": "", r"\e": "\\"}


def run(program: str, *arguments: str) -> str:
    return subprocess.run([program, *arguments], stdout=subprocess.PIPE, text=True, check=True).stdout


def unescape(roff: str) -> str:
    """Returns the text without its fonts."""
    return re.sub(r"\\(f[BIR]|\(..|.)", lambda match: "" if match[1][0] == "f" else ROFF_ESCAPES[match[0]], roff)


def to_markdown(roff: str) -> str:
    """Bold and italic text becomes code."""
    parts = re.split(r"\\f[BI](.*?)\\fR", roff)
    return "".join(f"`{unescape(part)}`" if index % 2 else re.sub(r"([\\<*])", r"\\\1", unescape(part))
                   for index, part in enumerate(parts))


def expand_font_macro(match: re.Match[str]) -> str:
    """A macro such as .BR sets its arguments in alternating fonts."""
    fonts, words = match[1], [quoted or word for quoted, word in re.findall(r'"([^"]*)"|(\S+)', match[2])]
    if len(fonts) == 1 or "R" not in fonts:
        return "\\fB" + (" " if len(fonts) == 1 else "").join(words) + "\\fR"
    return "".join(word if fonts[index % 2] == "R" else f"\\fB{word}\\fR" for index, word in enumerate(words))


def write_paragraphs(roff: str) -> str:
    """Turns tagged paragraphs (.TP) into the items of a list, and others (.PP) into paragraphs."""
    roff = re.sub(r"^\.([BIR]{1,2}) (.*)", expand_font_macro, roff, flags=re.M)
    text = ""
    for macro, body in re.findall(r"^\.(TP|PP)\n((?:[^.].*\n)*)", roff, re.M):
        lines = body.splitlines()
        if macro == "TP":
            text += f"- `{unescape(lines[0])}`: {to_markdown(' '.join(lines[1:]))}\n"
        else:
            text += f"\n{to_markdown(' '.join(lines))}\n"
    return text.strip()


def write_commands(program: str) -> str:
    sections = dict(re.findall(r"^\.SH (.*)\n((?:(?!\.SH ).*\n)*)", run(program, "manual"), re.M))
    parts = []
    for topic, commands in re.findall(r"^\.SS (.*)\n((?:(?!\.SS ).*\n)*)", sections["COMMANDS"], re.M):
        parts.append(f"## {unescape(topic)}")
        for name, arguments, prose, options in re.findall(
                r"^\.TP 4\n\\fB(.*?)\\fR(.*)\n(.*)\n\.RS 4\n((?:.*\n)*?)\.RE$", commands, re.M):
            parts += [f"### {unescape(name)}", f"    {unescape(name + arguments)}", to_markdown(prose),
                      write_paragraphs(options).replace("options in SETTINGS", "[settings](CONFIGURATION.md)")]
    for heading in "EXIT STATUS", "ENVIRONMENT":
        parts += [f"## {heading.capitalize()}", write_paragraphs(sections[heading])]
    return COMMANDS_INTRODUCTION + "\n" + "\n\n".join(parts) + "\n"


def write_configuration(program: str) -> str:
    written, mark, _ = (DOCS / "CONFIGURATION.md").read_text().partition(SETTINGS_MARK)
    if not mark:
        sys.exit(f"docs/CONFIGURATION.md must contain the line {SETTINGS_MARK}")
    return f"{written}{mark}\n\n{run(program, 'config', 'reference')}"


def write_errors() -> str:
    """The test of `api` compares the result with the compiled tables."""
    problems = "".join(path.read_text() for path in sorted((ROOT / "src/core/api").glob("problems.?pp")))
    statuses = dict(re.findall(r'ProblemType k\w+\{"(\w+)", (\d+),', problems))
    statuses |= {code: status for status, code in re.findall(r'\{(\d+), "(\w+)"\}', problems)}
    rules = {}
    for name, number, status, literals in re.findall(r'RULE\(\s*(\w+), "([\d.]+)", \w+, \w+, (\d+),((?:\s*".*?")+)\),',
                                                     (ROOT / "src/foundation/base/fault.cpp").read_text()):
        text = "".join(re.findall(r'"(.*?)"', literals)).removesuffix(".")
        rules[name] = f"Status {status}, rule {number}. {text}."

    page = (DOCS / "ERRORS.md").read_text()
    if wrong := set(re.findall(r"^### (.*)", page, re.M)) ^ {*statuses, *rules}:
        sys.exit(f"docs/ERRORS.md and the sources must both have these codes: {', '.join(sorted(wrong))}.")

    def write_section(match: re.Match[str]) -> str:
        code, meaning = match.groups()
        return f"### {code}\n\n" + (rules.get(code) or f"Status {statuses[code]}. {meaning}")
    return re.sub(r"^### (\w+)\n\n(?:Status \d+\. )?(.*)", write_section, page, flags=re.M)


def write_behaviour() -> str:
    table = "| file | content | secret | backup | restore | full disk |\n|---|---|---|---|---|---|\n"
    for row in NODE_FILES:
        rules = (word.replace("_", " ") for word in (row.copying, row.after_restore, row.on_full_disk))
        cells = (", ".join(f"`{name}`" for name in row.names.split()), row.content,
                 {"secret": "yes", "plain": "no"}[row.secrecy], *rules)
        table += f"| {' | '.join(cells)} |\n"
    before, rest = (DOCS / "BEHAVIOUR.md").read_text().split(FILES_MARK)
    return f"{before}{FILES_MARK}\n\n{table}\n" + rest.split("\n\n", 2)[2]


def main() -> None:
    program = next((word for word in sys.argv[1:] if word != "--check"), str(ROOT / "build/release/jotchain"))
    pages = {"COMMANDS.md": write_commands(program), "CONFIGURATION.md": write_configuration(program),
             "ERRORS.md": write_errors(), "METRICS.md": run(program, "metrics", "--reference"),
             "BEHAVIOUR.md": write_behaviour()}
    outdated = [name for name, text in pages.items() if not (DOCS / name).exists() or (DOCS / name).read_text() != text]
    if "--check" not in sys.argv:
        for name in outdated:
            (DOCS / name).write_text(pages[name])
    elif outdated:
        sys.exit(f"Out of date in docs/: {', '.join(outdated)}. Run: scripts/reference_pages.py {program}")


if __name__ == "__main__":
    main()
