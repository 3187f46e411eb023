"""A small disk for a data directory, which another program can fill."""
import contextlib
import os
import pathlib
import shutil
import threading
from collections.abc import Iterator

from netns.namespaces import run


@contextlib.contextmanager
def move_to_small_disk(folder: pathlib.Path, mebibytes: int) -> Iterator[None]:
    """Call `isolate_mounts` first."""
    original = folder.rename(folder.with_suffix(".original"))
    folder.mkdir()
    run(f"mount -t tmpfs -o size={mebibytes}m,mode=700 none {folder}")
    try:
        shutil.copytree(original, folder, dirs_exist_ok=True)
        yield
    finally:
        run(f"umount --lazy {folder}")


@contextlib.contextmanager
def keep_full(folder: pathlib.Path) -> Iterator[None]:
    """Takes all free space, and also all that becomes free."""
    is_full, has_ended = threading.Event(), threading.Event()
    ballast = os.open(folder, os.O_TMPFILE | os.O_WRONLY)

    def fill() -> None:
        while not has_ended.is_set():
            try:
                os.write(ballast, bytes(65_536))
            except OSError:
                is_full.set()
                has_ended.wait(0.01)

    filler = threading.Thread(target=fill)
    filler.start()
    try:
        is_full.wait()
        yield
    finally:
        has_ended.set()
        filler.join()
        os.close(ballast)
