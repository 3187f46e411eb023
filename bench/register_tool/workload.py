"""The rows of the register, and the steps that each system performs on them."""
import pathlib
import random
from collections.abc import Sequence
from typing import NamedTuple, Protocol

COLUMNS = ("id", "name", "born", "street", "postcode", "town", "email", "phone", "joined", "fee", "tariff", "locker",
           "remarks")
TOWNS = ("Kiel", "Lund", "Aarhus", "Bergen", "Turku", "Riga", "Gdansk", "Rostock")
TARIFFS = ("full", "reduced", "family", "junior")
PAGE_ROWS = 50
REPEATS = 9  # of each short step, whose figure is the median


class Cost(NamedTuple):
    seconds: float
    cpu_seconds: float | None = None  # of the node and the command
    details: str = ""


class System(Protocol):
    def import_rows(self, file: pathlib.Path) -> Cost: ...
    def correct_rows(self, file: pathlib.Path) -> Cost: ...
    def edit_cell(self, key: str) -> Cost: ...
    def list_page(self, town: str) -> Cost: ...
    def add_up(self, town: str) -> Cost: ...
    def export_rows(self, file: pathlib.Path) -> Cost: ...
    def download_rows(self, file: pathlib.Path, query: str = "", roles: Sequence[str] = ()) -> Cost | None: ...
    def list_after_start(self, town: str) -> Cost | None: ...
    def export_changes(self, file: pathlib.Path) -> Cost: ...
    def make_statement(self, file: pathlib.Path) -> Cost | None: ...
    def measure_disk(self) -> dict[str, int]: ...
    def measure_idle_load(self) -> float | None: ...
    def measure_heap(self) -> int | None: ...
    def stop(self) -> None: ...


def make_key(row: int) -> str:
    return f"M{row:06}"


def write_rows(file: pathlib.Path, count: int, street: str) -> pathlib.Path:
    """Only the street depends on the last argument."""
    draw = random.Random(1)

    def make_day(first_year: int) -> str:
        return f"{first_year + draw.randrange(25)}-{draw.randint(1, 12):02}-{draw.randint(1, 28):02}"

    def make_row(row: int) -> tuple[str, ...]:
        name = "".join(draw.choice("bdfghklmnprst") + draw.choice("aeiou") for _ in range(4))
        return (make_key(row), f"Ida {name.title()}", make_day(1960), f"{street} {draw.randint(1, 300)}",
                f"K-{draw.randint(1000, 9999)}", TOWNS[row % len(TOWNS)], f"{name}@example.org",
                f"0431/{draw.randint(10_000, 99_999)}", make_day(2000), f"{draw.randint(1000, 9999) / 100:.2f}",
                draw.choice(TARIFFS), str(draw.randint(1, 999)), draw.choice(("Has a key", "Coach", "New")))

    file.write_text("".join(",".join(row) + "\n" for row in (COLUMNS, *map(make_row, range(count)))))
    return file
