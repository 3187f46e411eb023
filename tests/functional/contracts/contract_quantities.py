"""Dates and decimals have the same results as Python's datetime and decimal, in programs and in the expressions of
tests: arithmetic, rounding, overflow and the spelling of arguments.  The cases are random, with a fixed seed."""
import datetime
import decimal
import json
import operator
import random
import re
from collections.abc import Iterator
from decimal import Decimal

from harness import FOLDER, jotchain

RANDOM = random.Random(1)
decimal.setcontext(decimal.Context(prec=80, rounding=decimal.ROUND_HALF_UP))  # away from 0
OPERATIONS = {"add": ("+", operator.add), "sub": ("-", operator.sub), "mul": ("*", operator.mul),
              "div": ("/", operator.truediv)}
TOO_WIDE = "the result does not fit into 64 bits"
TOO_LONG = "a decimal has at most 18 digits, of which 1 to 17 are decimals"
outcomes: set[str] = set()


def spell(number: Decimal, decimals: int) -> str:
    rounded = number.quantize(Decimal(10) ** -decimals)
    return f"{rounded if rounded else abs(rounded):f}"


def random_number(decimals: int) -> Decimal:
    digits = RANDOM.choice([1, 2, 4, 7, 9, 12, 17, 18])
    units = RANDOM.choice([10 ** digits - 1, 5 * 10 ** (digits - 1), *(RANDOM.randrange(10 ** digits) for _ in "abcd")])
    return Decimal(RANDOM.choice([units, units, -units])).scaleb(-decimals)


def expect_result(call: str, expression: str, result: str) -> str:
    outcomes.add("result")
    return f'{call} by "a"; expect event "{result}"; expect text({expression}) == "{result}";'


def expect_failure(call: str, message: str) -> str:
    outcomes.add(message)
    return f'{call} by "a" fails "{message}";'


def expect_number(call: str, expression: str, exact: Decimal, decimals: int, operands: list[Decimal]) -> str:
    """`operands` are those that the program converts to the decimals of the result."""
    units = [int(Decimal(spell(number, decimals)).scaleb(decimals)) for number in (exact, *operands)]
    if any(not -2 ** 63 <= number < 2 ** 63 for number in units):
        return expect_failure(call, TOO_WIDE)
    if abs(units[0]) >= 10 ** 18:
        return expect_failure(call, TOO_LONG)
    return expect_result(call, expression, spell(exact, decimals))


def decimal_steps(left: int, right: int) -> Iterator[str]:
    for _ in range(20):
        a, b = random_number(left), random_number(right)
        x, y = spell(a, left), spell(b, right)
        for name, (symbol, function) in OPERATIONS.items():
            if name == "div" and not b:
                yield expect_failure(f"div({x}, {y})", "division by zero")
                continue
            decimals = left + right if name == "mul" else max(left, right)
            yield expect_number(f"{name}({x}, {y})", f"{x} {symbol} {y}", function(a, b), decimals,
                                [a, b] if symbol in "+-" else [])
        yield expect_number(f"cents({x})", f"round({x}, 2)", a, 2, [])
        yield f"expect ({x} < {y}) == {json.dumps(a < b)};"
        if max(abs(a), abs(b)).scaleb(max(left, right)) < 2 ** 63:
            yield f'less({x}, {y}) by "a"; expect event "", {json.dumps(a < b)};'


def date_steps() -> Iterator[str]:
    edges = ["0001-01-01", "9999-12-31", "1900-02-28", "2000-02-29", "2100-03-01", "1969-12-31"]
    for _ in range(100):
        day, other = (datetime.date.fromisoformat(RANDOM.choice(edges)) if RANDOM.random() < 0.4 else
                      datetime.date.fromordinal(RANDOM.randint(1, datetime.date.max.toordinal())) for _ in "ab")
        days = RANDOM.choice([1, -1, 30, 365, RANDOM.randint(-2_000_000, 2_000_000)])
        try:
            yield expect_result(f"later({day}, {days})", f"{day} + {days} days", str(day + datetime.timedelta(days)))
        except OverflowError:
            yield expect_failure(f"later({day}, {days})", "a date is in the years 1 to 9999")
        yield expect_result(f"between({day}, {other})", f"{day} - {other}", str((day - other).days))
    for seconds in sorted(RANDOM.randrange(1_700_000_000, 253_402_300_800) for _ in range(20)):
        yield f"at {seconds};" + expect_result("now()", "today", str(datetime.date(1970, 1, 1) +
                                                                     datetime.timedelta(seconds=seconds)))


def is_date(text: str) -> bool:
    try:
        return str(datetime.date.fromisoformat(text)) == text
    except ValueError:
        return False


def is_decimal(text: str) -> bool:
    try:
        return spell(Decimal(text), 2) == text and abs(Decimal(text)) < 10 ** 16
    except decimal.InvalidOperation:
        return False


def spelling_steps(action: str, samples: list[str], refusal: str) -> Iterator[str]:
    for _ in range(150):
        text = RANDOM.choice(samples)
        at = RANDOM.randrange(len(text))
        text = text[:at] + RANDOM.choice(["", *"00123399-.+e _,٣"]) + text[at + RANDOM.choice([0, 1, 1, 1]):]
        call = f"{action}({json.dumps(text)})"
        is_valid = is_date(text) if action == "a_date" else is_decimal(text)
        yield f'{call} by "a"; expect event "{text}";' if is_valid else expect_failure(call, refusal)


def check(actions: str, steps: Iterator[str]) -> None:
    source = FOLDER / "numbers.jot"
    source.write_text(f'contract numbers;\n{actions}\ntest "cases" {{\n' + "\n".join(steps) + "\n}")
    assert "1 passed, 0 failed" in jotchain("contract", "test", source)


def action(head: str, expression: str) -> str:
    return f"action {head} {{ emit(text({expression}), 0); }}\n"


for left, right in (2, 2), (3, 1), (1, 9), (9, 8), (4, 6):
    pair = f"(a: decimal({left}), b: decimal({right}))"
    check("".join(action(name + pair, f"a {symbol} b") for name, (symbol, _) in OPERATIONS.items()) +
          action(f"cents(a: decimal({left}))", "round(a, 2)") + f'action less{pair} {{ emit("", a < b); }}',
          decimal_steps(left, right))
check(action("later(a: date, n: int)", "a + n") + action("between(a: date, b: date)", "a - b") +
      action("now()", "today"), date_steps())

TAKERS = action("a_date(x: date)", "x") + action("a_decimal(x: decimal(2))", "x")
(FOLDER / "takers.jot").write_text("contract takers;\n" + TAKERS)
for name, samples in (("a_date", ["2024-02-29", "1900-02-28", "0001-01-01", "2027-11-30"]),
                      ("a_decimal", ["0.00", "-0.01", "10.50", "9999999999999999.99"])):
    said = jotchain("contract", "run", FOLDER / "takers.jot", name, '{"x":""}', "--home", FOLDER, code=1)
    refusal = re.search(r"/x: must be a .*", said)
    assert refusal, said
    check(TAKERS, spelling_steps(name, samples, refusal[0].replace('"', '\\"')))
assert len(outcomes) == 7, outcomes
