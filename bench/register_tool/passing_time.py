"""Lets time pass at once, for this script and for the programs that it starts."""
import ctypes
import mmap
import time
from unittest import mock

import harness


class PassingTime:
    def __init__(self, seconds_behind: int) -> None:
        """The clocks begin that far in the past."""
        file = harness.FOLDER / "passed_seconds"
        file.write_bytes(bytes(ctypes.sizeof(ctypes.c_int64)))
        with file.open("r+b") as opened:
            self._offset = ctypes.c_int64.from_buffer(mmap.mmap(opened.fileno(), 0))
        self.advance(-seconds_behind)
        harness.ENV.update(harness.preloading("pass_time"), PASSED_SECONDS=str(file))
        read_real_clock = time.time
        mock.patch("time.time", lambda: read_real_clock() + self._offset.value).start()

    def advance(self, seconds: int) -> None:
        self._offset.value += seconds
