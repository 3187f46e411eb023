#!/usr/bin/python3
"""Adds a port to a copy of the sources, as ARCHITECTURE.md describes it under "A port".

add_port.py SOURCE BUILD

With all steps, the tests of the ports must compile and succeed.  Without any one of the steps, they must
not compile, or must fail.
"""
import json
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

ROOT, BUILD = map(pathlib.Path, sys.argv[1:])
COMMANDS = {row["file"]: row for row in json.loads((BUILD / "compile_commands.json").read_text())}
SOURCES = ("ports.cpp", "port_handler.cpp", "ports_test.cpp")  # the others can stay as they are built
LIBRARIES = [*(str(BUILD / f"src/lib{name}.a") for name in ("contract", "oisc", "base")),
             "-lgtest_main", "-lgtest", "-lcrypto", "-lfmt"]


def read_steps():
    """(file, name of a definition or None, new line) for each numbered step."""
    text = (ROOT / "docs/ARCHITECTURE.md").read_text()
    section = re.search(r"^### A port$(.*?)(?=^##)", text, re.M | re.S)
    assert section, 'docs/ARCHITECTURE.md has no section "### A port"'
    steps = re.findall(r"^\d+\. `([^`]+)`, (?:in `([^`]+)`)?.*?```\w*\n\s*(.*?)\n\s*```",
                       section[1], re.M | re.S)
    assert len(steps) == len(re.findall(r"^\d+\. ", section[1], re.M)), "a step has another form"
    return steps


def insert(text, definition, line):
    """A line for a definition becomes the first of its list or switch.  Others follow the last port."""
    lines = text.splitlines()
    if definition:
        at = next(i for i, old in enumerate(lines) if definition in old and old.endswith("{"))
        while not re.match(r"\s*(enum class .*|switch .*|return) \{$", lines[at]):
            at += 1
    else:
        at = max(i for i, old in enumerate(lines) if old.startswith("| -"))
    return "\n".join([*lines[:at + 1], line, *lines[at + 1:]]) + "\n"


def compiler_words(source, copy):
    """The words of the build's command, but without optimisation, which takes most of the time."""
    words = shlex.split(COMMANDS[str(ROOT / "src/contract" / source)]["command"])
    words = words[next(i for i, word in enumerate(words) if word.startswith("-")) - 1:]
    for option in ("-include", "-o", "-c"):
        if option in words:
            del words[words.index(option):words.index(option) + 2]
    words = [word for word in words if not word.startswith(("-O", "-g")) and word != "-Winvalid-pch"]
    return [words[0], f"-I{copy}/src", *words[1:], "-O0"]


def run(words):
    done = subprocess.run(words, cwd=BUILD, text=True, capture_output=True)
    return done.returncode == 0, done.stdout + done.stderr


def write_copy(folder, steps, left_out=None):
    """Writes the files of the steps and SOURCES, changed by all steps but `left_out`."""
    texts = {name: (ROOT / name).read_text()
             for name in (*(step[0] for step in steps), *(f"src/contract/{source}" for source in SOURCES))}
    for step in steps:
        if step != left_out:
            texts[step[0]] = insert(texts[step[0]], *step[1:])
    for name, text in texts.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def compile_source(folder, source, output):
    """`output` is a file name, or None to check the source only."""
    target = ["-c", "-o", str(folder / output)] if output else ["-fsyntax-only"]
    return run([*compiler_words(source, folder), *target, str(folder / "src/contract" / source)])


def run_tests(folder, objects):
    program = str(folder / "ports_test")
    linked, output = run([*compiler_words(SOURCES[0], folder), *(str(folder / name) for name in (*objects, "tree.o")),
                          *LIBRARIES, "-o", program])
    assert linked, output
    return run([program, "--gtest_brief=1"])


def check_without(folder, steps, step):
    write_copy(folder, steps, left_out=step)
    objects = [source + ".o" for source in SOURCES]
    if step[0].endswith("_fixture.hpp"):
        compiled, output = compile_source(folder, SOURCES[-1], "without_case.o")
        assert compiled, output
        objects[-1] = "without_case.o"
    elif step[0].startswith("src/"):
        assert not all(compile_source(folder, source, None)[0] for source in SOURCES[:-1]), \
            f"the sources compile without {step}"
        return
    succeeded, output = run_tests(folder, objects)
    assert not succeeded and "FAILED" in output, f"no test fails without {step}: {output}"


def main():
    steps = read_steps()
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        write_copy(folder, steps)
        compiled, output = run([*compiler_words(SOURCES[-1], folder), f'-DJOT_SOURCE_DIR="{folder}"', "-c",
                                "-o", folder / "tree.o", ROOT / "tests/source_tree.cpp"])
        assert compiled, output
        for source in SOURCES:
            compiled, output = compile_source(folder, source, source + ".o")
            assert compiled, output
        succeeded, output = run_tests(folder, [source + ".o" for source in SOURCES])
        assert succeeded, output
        for step in steps:
            check_without(folder, steps, step)


main()
