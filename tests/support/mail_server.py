"""Debian's mail server aiosmtpd on a free port of loopback.  It needs no privileges, and passes no mail on."""
import asyncio
import email
import email.policy
import logging
import re
import ssl
import subprocess
import threading
from email.message import EmailMessage

from aiosmtpd.smtp import SMTP, AuthResult

from harness import FOLDER, wait_for

USER, PASSWORD = "ledger", "correct horse: battery"
SENDER = "ledger@example.org"
HOST = "mail.localhost"  # libcurl takes it for 127.0.0.1, but the node demands TLS for it
CERTIFICATE, KEY, PASSWORD_FILE = FOLDER / "mail.crt", FOLDER / "mail.key", FOLDER / "mail.password"

logging.getLogger("mail.log").disabled = True
subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=mail", "-addext",
                f"subjectAltName=DNS:{HOST}", "-out", CERTIFICATE, "-keyout", KEY], check=True, capture_output=True)
PASSWORD_FILE.write_text(PASSWORD + "\r\n")


class MailServer:
    """It demands a login.  `tls` is "starttls", "smtps" or None.  `answers` has the answer for a command or for a
    recipient, and "silence" means that none comes."""

    def __init__(self, tls: str | None = "starttls") -> None:
        self.mails: list[EmailMessage] = []
        self.answers: dict[str, str] = {}
        self.logins = 0
        self.mechanisms = "LOGIN PLAIN"  # that it offers
        self.client_name = ""  # of the last EHLO
        self.is_silent = False
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(CERTIFICATE, KEY)
        has_starttls = tls == "starttls"
        loop = asyncio.new_event_loop()
        loop.set_exception_handler(lambda *_: None)  # Some clients refuse the certificate.
        server = loop.run_until_complete(loop.create_server(
            lambda: SMTP(self, hostname=HOST, tls_context=context if has_starttls else None, require_starttls=True,
                         auth_required=has_starttls, auth_require_tls=has_starttls, authenticator=self.log_in,
                         loop=loop),
            "127.0.0.1", 0, ssl=context if tls == "smtps" else None))
        self.url = f"{'smtps' if tls == 'smtps' else 'smtp'}://{HOST}:{server.sockets[0].getsockname()[1]}"
        threading.Thread(target=loop.run_forever, daemon=True).start()

    def options(self, link: str = "https://ledger.example.org/office", url: str | None = None) -> list[object]:
        """A node also needs CERTIFICATE as SSL_CERT_FILE."""
        return ["--mail-server", url or self.url, "--mail-user", USER, "--mail-password-file", PASSWORD_FILE,
                "--mail-from", SENDER, "--mail-link", link, "--mail-hour", 0]

    def log_in(self, _server, _session, _envelope, _mechanism, given) -> AuthResult:
        self.logins += 1
        is_right = (given.login, given.password) == (USER.encode(), PASSWORD.encode())
        return AuthResult(success=is_right and "AUTH" not in self.answers, handled=False)

    async def answer(self, name: str, usual: str = "250 OK") -> str:
        if self.answers.get(name) == "silence":
            self.is_silent = True
            await asyncio.Event().wait()
        return self.answers.get(name, usual)

    async def handle_EHLO(self, _server, session, _envelope, name, lines) -> list[str]:
        session.host_name = self.client_name = name
        return [f"250-AUTH {self.mechanisms}" if line.startswith("250-AUTH") else line for line in lines]

    async def handle_RCPT(self, _server, _session, envelope, address, _options) -> str:
        envelope.rcpt_tos.append(address)
        return await self.answer(address)

    async def handle_DATA(self, _server, session, envelope) -> str:
        session.has_mail = True
        mail = email.message_from_bytes(envelope.content, policy=email.policy.SMTP.clone(raise_on_defect=True))
        assert (envelope.mail_from, envelope.rcpt_tos) == (mail["From"], [mail["To"]])
        answer = await self.answer("DATA")
        if answer.startswith("250"):
            self.mails.append(mail)
        return answer

    async def handle_QUIT(self, _server, session, _envelope) -> str:
        """A node that only tries its login always gets an answer."""
        return await self.answer("QUIT", "221 Bye") if hasattr(session, "has_mail") else "221 Bye"

    def take(self, address: str) -> EmailMessage:
        """Waits for the next mail to this address, and removes it."""
        mail = wait_for(f"a mail to {address}", lambda: next((one for one in self.mails if one["To"] == address), None))
        self.mails.remove(mail)
        return mail

    def take_code(self, address: str) -> str:
        return re.search(r"\b\d{8}\b", self.take(address).get_content())[0]
