"""Writes and imports CSV files, and reads those of jotchain with the parser of Python."""
import csv
import io
import json
import subprocess

from harness import ENV, FOLDER, JOTCHAIN


def parse(text, separator=","):
    return list(csv.DictReader(io.StringIO(text.removeprefix("\ufeff")), delimiter=separator))


def is_private(file):
    return file.stat().st_mode & 0o777 == 0o600


class Sheet:
    """A file that is imported with one action, through the node and the wallet in `home`."""

    def __init__(self, home, name, action, *options):
        self.file, self.result = FOLDER / f"{name}.csv", FOLDER / f"{name}.result.csv"
        self.warnings = {}  # of the last call of `expect`
        self.command = [JOTCHAIN, "import", self.file, "--action", action, "--home", home, *options]

    def write(self, *lines, encoding="utf-8"):
        self.file.write_text("\n".join(lines), encoding)
        return self

    def run(self, *options, code=0, answer=""):
        result = subprocess.run([*self.command, *options], env=ENV, input=answer, capture_output=True, text=True)
        assert result.returncode == code, result
        return result

    def expect(self, *options, **counts):
        """Imports the file and checks the counts.  Returns the faults by the numbers of their rows."""
        result = self.run("--yes", "--json", *options, code=int("faulty" in counts))
        assert result.stdout, result.stderr
        report = json.loads(result.stdout)
        faults = {fault["row"]: fault["message"] for fault in report.pop("faults")}
        self.warnings = {warning["row"]: warning["message"] for warning in report.pop("warnings")}
        assert {name: count for name, count in report.items() if count} == counts, (report, faults)
        return faults

    def results(self, separator=","):
        return parse(self.result.read_text(), separator)
