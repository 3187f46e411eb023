"""Runs named cases, so that one failure does not hide the others."""
import sys
import traceback
from collections.abc import Callable, Mapping


def run_cases(cases: Mapping[str, Callable[[], object]]) -> None:
    """Runs each case in order, and prints its result.  If any has failed, the script then ends with the status 1."""
    assert cases, "the script has no cases"
    failed = {}
    for name, case in cases.items():
        try:
            case()
            print(f"passed: {name}", flush=True)
        except Exception:
            failed[name] = traceback.format_exc()
            print(f"FAILED: {name}\n{failed[name]}", flush=True)
    # The harness then prints the logs of the nodes.  A summary shows only the last lines, so they have the first cause.
    assert not failed, f"{len(failed)} of {len(cases)} cases failed: {', '.join(failed)}\n{next(iter(failed.values()))}"


def run_tests() -> None:
    """Runs the script's functions `test_*`, in the order in which it defines them."""
    run_cases({name: value for name, value in vars(sys.modules["__main__"]).items()
               if name.startswith("test_") and callable(value)})
