"""Runs nginx on a free port of loopback."""
import atexit
import os
import shutil
import socket
import subprocess

from harness import FOLDER, wait_for


class Nginx:
    def __init__(self):
        self.reservation = socket.socket()  # It does not listen, so nginx can use the port too.
        self.reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.reservation.bind(("127.0.0.1", 0))
        self.port = self.reservation.getsockname()[1]
        self.api = f"http://127.0.0.1:{self.port}"

    def start(self, locations):
        folder = FOLDER / f"nginx{self.port}"
        folder.mkdir()
        paths = " ".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        (folder / "nginx.conf").write_text(f"""
            daemon off; master_process off; pid nginx.pid; events {{}}
            http {{ access_log off; {paths} server {{ listen 127.0.0.1:{self.port}; {locations} }} }}""")
        program = shutil.which("nginx", path=os.environ["PATH"] + ":/usr/sbin")
        process = subprocess.Popen([program, "-p", folder, "-c", "nginx.conf", "-e", FOLDER / "nginx.log"])
        atexit.register(process.kill)

        def listens():
            assert process.poll() is None
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", self.port)) == 0
        wait_for("nginx", listens)
