"""Runs a node or a command at a terminal."""
import atexit
import contextlib
import os
import pty
import subprocess
import threading
from pathlib import Path

from harness import ENV, FOLDER, wait_for


class NodeTerminal:
    """Runs the command until the test ends, and copies what it shows to NAME.log."""

    def __init__(self, name: str, command: list[str], env: dict[str, str] = ENV, cwd: Path | None = None) -> None:
        self.log = FOLDER / f"{name}.log"
        self.log.touch()
        screen, device = pty.openpty()
        self.process = subprocess.Popen(command, cwd=cwd, env=env, stdin=device, stdout=device, stderr=device)
        os.close(device)
        atexit.register(self.close)
        threading.Thread(target=self._copy, args=[screen], daemon=True).start()
        self.wait_for_text("API on")

    def _copy(self, screen: int) -> None:
        with self.log.open("ab", buffering=0) as log, contextlib.suppress(OSError):  # EIO when the node has ended
            while output := os.read(screen, 65_536):
                log.write(output)

    def close(self) -> None:
        self.process.kill()
        self.process.wait()

    def text(self) -> str:
        return self.log.read_text(errors="replace")

    def wait_for_text(self, text: str) -> None:
        wait_for(f"{text} in {self.log.name}", lambda: text in self.text() or self.process.poll() is not None)
        assert text in self.text(), self.text()


def answer_prompts(command: list[str], env: dict[str, str], answers: dict[str, str]) -> str:
    """Runs a command at a terminal, types the answer to each prompt, and returns all that it has shown."""
    screen, device = pty.openpty()
    process = subprocess.Popen(["setsid", "--ctty", "--wait", *command], env=env, stdin=device, stdout=device,
                               stderr=device)
    os.close(device)
    shown, waiting = "", dict(answers)
    with contextlib.suppress(OSError):  # EIO when the command has ended
        while output := os.read(screen, 65_536):
            shown += output.decode()
            for prompt in [prompt for prompt in waiting if shown.endswith(prompt)]:
                os.write(screen, f"{waiting.pop(prompt)}\n".encode())
    os.close(screen)
    assert process.wait() == 0 and not waiting, shown
    return shown.replace("\r\n", "\n")
