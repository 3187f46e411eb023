"""Runs named cases, so that one failure does not hide the others."""
import sys
import traceback
from collections.abc import Callable, Mapping


def run_cases(cases: Mapping[str, Callable[[], object]]) -> None:
    """Runs each case in order, and prints its result.  If any has failed, the script then ends with the status 1."""
    assert cases, "the script has no cases"
    failed = []
    for name, case in cases.items():
        try:
            case()
            print(f"passed: {name}", flush=True)
        except Exception:
            print(f"FAILED: {name}\n{traceback.format_exc()}", flush=True)
            failed.append(name)
    # After an exception, the harness also prints the logs of the nodes.
    assert not failed, f"{len(failed)} of {len(cases)} cases failed: {', '.join(failed)}"


def run_tests() -> None:
    """Runs the script's functions `test_*`, in the order in which it defines them."""
    run_cases({name: value for name, value in vars(sys.modules["__main__"]).items()
               if name.startswith("test_") and callable(value)})
