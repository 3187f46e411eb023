"""Runs a Python program inside the test.  A new interpreter would spend most of its time on imports."""
import contextlib
import io
import runpy
import subprocess
import sys
from unittest import mock


def run_python(program, *arguments):
    """Returns what `subprocess.run` would return for `python3 PROGRAM ARGUMENT…`, but without a traceback."""
    command, output, errors = [str(word) for word in (program, *arguments)], io.StringIO(), io.StringIO()
    code = 0
    with mock.patch.object(sys, "argv", command), contextlib.redirect_stdout(output), contextlib.redirect_stderr(errors):
        try:
            runpy.run_path(command[0], run_name="__main__")
        except SystemExit as end:
            code = end.code or 0
            if not isinstance(code, int):
                print(code, file=errors)
                code = 1
        except Exception as error:
            code = 1
            print(f"{type(error).__name__}: {error}", file=errors)
    return subprocess.CompletedProcess(command, code, output.getvalue(), errors.getvalue())
