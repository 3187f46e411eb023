"""The register in PostgreSQL with its default settings.  A trigger copies each version of a row to a history table."""
import pathlib
import re
from collections.abc import Sequence

from postgres import Server

from .workload import COLUMNS, PAGE_ROWS, Cost

SCHEMA = """
CREATE TABLE members (id text PRIMARY KEY, name text, born date, street text, postcode text, town text, email text,
                      phone text, joined date, fee numeric, tariff text, locker integer, remarks text);
CREATE TABLE history (at timestamptz, author text, operation text, LIKE members);
CREATE INDEX ON history (id);
CREATE FUNCTION keep_version() RETURNS trigger LANGUAGE plpgsql AS
    'BEGIN INSERT INTO history SELECT now(), current_user, TG_OP, NEW.*; RETURN NULL; END';
CREATE TRIGGER keep_version AFTER INSERT OR UPDATE ON members FOR EACH ROW EXECUTE FUNCTION keep_version();
"""


class Database:
    def __init__(self) -> None:
        self.server = Server()
        self.server.sql(SCHEMA)

    def time_statements(self, *statements: str) -> Cost:
        """Leaves out the start of psql."""
        output = self.server.sql("\n".join([r"\timing on", *statements]))
        return Cost(sum(map(float, re.findall(r"^Time: ([\d.]+) ms", output, re.MULTILINE))) / 1000)

    def import_rows(self, file: pathlib.Path) -> Cost:
        return self.time_statements(rf"\copy members FROM '{file}' (FORMAT csv, HEADER)")

    def correct_rows(self, file: pathlib.Path) -> Cost:
        return self.time_statements(
            "CREATE TEMPORARY TABLE given (LIKE members);", rf"\copy given FROM '{file}' (FORMAT csv, HEADER)",
            f"UPDATE members SET ({', '.join(COLUMNS)}) = ROW(given.*) FROM given"
            " WHERE members.id = given.id AND ROW(members.*) IS DISTINCT FROM ROW(given.*);")

    def edit_cell(self, key: str) -> Cost:
        return self.time_statements(f"UPDATE members SET remarks = 'Has left' WHERE id = '{key}';")

    def list_page(self, town: str) -> Cost:
        return self.time_statements(f"SELECT * FROM members WHERE town = '{town}' ORDER BY name LIMIT {PAGE_ROWS};")

    def add_up(self, town: str) -> Cost:
        return self.time_statements("SELECT tariff, count(*), sum(fee), avg(fee), min(fee), max(fee) FROM members"
                                    f" WHERE town <> '{town}' GROUP BY tariff;")

    def export_rows(self, file: pathlib.Path) -> Cost:
        return self.time_statements(rf"\copy (SELECT * FROM members ORDER BY id) TO '{file}' (FORMAT csv, HEADER)")

    def download_rows(self, file: pathlib.Path, query: str = "", roles: Sequence[str] = ()) -> None:
        """PostgreSQL has no HTTP API."""

    def list_after_start(self, town: str) -> None:
        """PostgreSQL reads no values into memory first."""

    def export_changes(self, file: pathlib.Path) -> Cost:
        return self.time_statements(rf"\copy history TO '{file}' (FORMAT csv, HEADER)")

    def make_statement(self, file: pathlib.Path) -> None:
        """PostgreSQL cannot prove its history."""

    def measure_disk(self) -> dict[str, int]:
        """Counts the tables and their indexes, without the write-ahead log."""
        return {table: int(self.server.sql(f"SELECT pg_total_relation_size('{table}')"))
                for table in ("members", "history")}

    def measure_idle_load(self) -> None:
        """Only the time of its requests is measured."""

    def measure_heap(self) -> None:
        """PostgreSQL works in shared buffers of a fixed size."""

    def stop(self) -> None:
        self.server.kill()
