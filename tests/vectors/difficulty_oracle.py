#!/usr/bin/python3
"""Computes the difficulty with exact fractions, as SPEC section 3 defines it.

difficulty_oracle.py                 prints the content of difficulty.txt
difficulty_oracle.py --check FILE    fails if FILE has another content
"""
import math
import pathlib
import sys
from fractions import Fraction

HIGHEST = 2**53 - 1
DEFAULTS = (5, 300, 12, 256)  # interval, half-life, gap_max, difficulty_min
HALF = Fraction(1, 2)
LATER = 1000  # the height of a block with the full half-life


def factor(f):
    return 65536 + math.floor(
        Fraction(195766423245049 * f + 971821376 * f**2 + 5127 * f**3 + 2**47, 2**48))


def exact(difficulty, gap, interval, half_life, gap_max):
    """The difficulty before it is rounded."""
    counted = min(gap, gap_max * interval)
    exponent = math.floor(Fraction((interval - counted) * 65536, half_life))
    whole = math.floor(Fraction(exponent, 65536))
    f = exponent - 65536 * whole
    limited = max(-100, min(56, whole))
    return Fraction(difficulty * factor(f), 65536) * Fraction(2) ** limited


def next_difficulty(height, difficulty, gap, interval, half_life, gap_max, lowest):
    """The difficulty of the block at this height. `difficulty` and `gap` are those of its parent."""
    if height <= 2:
        return difficulty
    if height <= 200:
        half_life = min(half_life, 6 * interval)
    nearest = math.floor(exact(difficulty, gap, interval, half_life, gap_max) + HALF)
    return max(lowest, min(HIGHEST, nearest))


def random_numbers(seed):
    """Integers below 2^48 from Knuth's MMIX generator."""
    state = seed
    while True:
        state = (6364136223846793005 * state + 1442695040888963407) % 2**64
        yield state >> 16


def small():
    """Every difficulty up to 300, where rounding matters most, with and without a minimum."""
    for difficulty in range(1, 301):
        for gap in (1, 4, 5, 6, 9, 60):
            yield (difficulty, gap, 5, 300, 12, 1)
    for difficulty in range(200, 301, 4):
        for gap in (1, 5, 6, 30, 60, 61):
            yield (difficulty, gap, *DEFAULTS)


def gaps():
    """Every gap up to the longest that counts, and some longer ones."""
    for difficulty in (256, 1000, 999_983, 2**40 + 12345, HIGHEST):
        for gap in [*range(1, 62), 3600, 57_600, 223_200, 2**31, 2**52, HIGHEST]:
            yield (difficulty, gap, *DEFAULTS)


def halves():
    """Results near x.5, which differ if a client rounds down or to even."""
    draw = random_numbers(1)
    found = 0
    while found < 1200:
        difficulty = 1 + next(draw) % 2 ** (1 + next(draw) % 53)
        gap = 1 + next(draw) % 62
        half_life = (300, 60, 5, 10, 20)[next(draw) % 5]
        rest = exact(difficulty, gap, 5, half_life, 12) % 1
        if difficulty <= HIGHEST and abs(rest - HALF) < Fraction(1, 250):
            found += 1
            yield (difficulty, gap, 5, half_life, 12, 1)
    for difficulty in range(1, 200, 2):  # results of x.5, x.25 and x.75
        yield (difficulty, 10, 5, 5, 12, 1)
        yield (difficulty, 15, 5, 5, 12, 1)


def fractions():
    """2,048 values of the fraction, with 0 and 65,535. With a half-life of 65,536 s, the exponent is a
    number of seconds."""
    draw = random_numbers(2)
    for place in range(2048):
        f = 0 if place == 0 else 65535 if place == 2047 else 32 * place + next(draw) % 32
        yield (2**52 + next(draw), 3600 + 65536 - f, 3600, 65536, 20, 1)


def high():
    """Difficulties near the highest one."""
    for below in range(60):
        for gap in (1, 2, 4, 5, 6, 60):
            yield (HIGHEST - below * below * below, gap, *DEFAULTS)
    for gap in range(1, 10):
        yield (HIGHEST, gap, 9, 10, 1000, HIGHEST)


def new_networks():
    """Blocks 1 and 2 repeat the difficulty of block 0. Up to block 200, the half-life is shorter."""
    for height in (1, 2, 3, 4, 100, 199, 200, 201, 202, LATER):
        for difficulty in (1, 256, 4096, 1_000_003, HIGHEST):
            for gap in (1, 2, 5, 6, 31, 60, 100_000):
                yield (height, difficulty, gap, *DEFAULTS)
                yield (height, difficulty, gap, 5, 300, 12, 1_000_000)
    draw = random_numbers(4)
    for _ in range(300):
        interval = 1 + next(draw) % 2 ** (1 + next(draw) % 12) % 3600
        half_life = max(10, interval) + next(draw) % (12 * interval)  # below and above 6 intervals
        difficulty = 1 + next(draw) % 2 ** (1 + next(draw) % 53)
        gap = 1 + next(draw) % (3 * interval)
        yield (1 + next(draw) % 220, min(HIGHEST, difficulty), gap, interval, half_life, 12, 256)


def parameters():
    """Each parameter over its whole range."""
    draw = random_numbers(3)
    for _ in range(800):
        interval = 1 + next(draw) % 2 ** (1 + next(draw) % 12) % 3600
        least = max(10, interval)
        half_life = min(10_000_000, least + next(draw) % 2 ** (1 + next(draw) % 24))
        gap_max = 2 + next(draw) % 2 ** (1 + next(draw) % 10) % 999
        lowest = 1 + next(draw) % 2 ** (1 + next(draw) % 47)
        difficulty = min(HIGHEST, lowest + next(draw) % 2 ** (1 + next(draw) % 53))
        gap = 1 + next(draw) % (gap_max * interval + 1)
        yield (difficulty, gap, interval, half_life, gap_max, lowest)
    for gap in (10, 20, 990, 1000, 1010, 9_990, 10_000):  # shifts of about 100
        for difficulty in (1, 2**20, HIGHEST):
            yield (difficulty, gap, 10, 10, 1000, 1)


def text():
    lines = ["# Difficulty (SPEC section 3), written by tests/vectors/difficulty_oracle.py",
             "# the sum of all 65,536 values of factor", f"factors -> {sum(map(factor, range(65536)))}",
             "# height difficulty gap interval half_life gap_max difficulty_min -> difficulty",
             "# `height` is that of the block; `difficulty` and `gap` are those of its parent"]
    cases = {part.__name__: [(LATER, *case) for case in part()]
             for part in (small, gaps, halves, fractions, high, parameters)}
    cases["new_networks"] = list(new_networks())
    for name, those in cases.items():
        lines.append(f"# {name}")
        lines += [f"{' '.join(map(str, case))} -> {next_difficulty(*case)}" for case in those]
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    if len(sys.argv) == 1:
        sys.stdout.write(text())
    elif len(sys.argv) == 3 and sys.argv[1] == "--check":
        found, expected = pathlib.Path(sys.argv[2]).read_text(), text()
        for number, (a, b) in enumerate(zip(found.splitlines(), expected.splitlines()), 1):
            if a != b:
                sys.exit(f"{sys.argv[2]}:{number}: found {a!r}, expected {b!r}")
        if found != expected:
            sys.exit(f"{sys.argv[2]}: {len(found)} characters, expected {len(expected)}")
    else:
        sys.exit(__doc__)
