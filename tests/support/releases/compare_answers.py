"""Compares two folders of `scripts/record-answers record`.  It fails if a question that both have has other answers."""
import collections
import gzip
import os
import pathlib
import sys

CONTEXT = 120
SHOWN_PER_FILE = 3


def read_answers(path: pathlib.Path) -> dict[str, set[str]]:
    """A question can have several answers, because a life asks it as several people."""
    answers = collections.defaultdict(set)
    with gzip.open(path, "rt") as file:
        for line in file:
            question, _, answer = line.rstrip("\n").partition("\t")
            answers[question].add(answer)
    return answers


def quote_difference(before: set[str], after: set[str]) -> str:
    old, new = min(before - after, default=""), min(after - before, default="")
    begin = max(len(os.path.commonprefix([old, new])) - CONTEXT, 0)
    return f"  before: {old[begin:begin + 2 * CONTEXT]}\n  after:  {new[begin:begin + 2 * CONTEXT]}"


def main(first: pathlib.Path, second: pathlib.Path) -> int:
    counts: collections.Counter[str] = collections.Counter()
    for name in sorted({path.name for path in first.glob("*.gz")} & {path.name for path in second.glob("*.gz")}):
        before, after = read_answers(first / name), read_answers(second / name)
        changed = [question for question in before if question in after and before[question] != after[question]]
        for question in changed[:SHOWN_PER_FILE]:
            print(f"{name}: {question[:2 * CONTEXT]}\n{quote_difference(before[question], after[question])}")
        counts.update({"files": 1, "questions in both": len(before.keys() & after.keys()), "changed": len(changed),
                       "only before": len(before.keys() - after.keys()),
                       "only after": len(after.keys() - before.keys())})
    print(", ".join(f"{what}: {count}" for what, count in counts.items()))
    return 1 if counts["changed"] or not counts["files"] else 0


if __name__ == "__main__":
    sys.exit(main(*map(pathlib.Path, sys.argv[1:])))
