"""Passkeys need a host name and a certificate that the browser trusts."""
import base64
import hashlib
import types

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from browser.devtools import Browser, Tab
from harness import FOLDER, Node
from libraries import run

CERTIFICATE, KEY = FOLDER / "api.crt", FOLDER / "api.pem"
RESOLVE = "--host-resolver-rules=MAP ledger.example 127.0.0.1"


def make_certificate() -> tuple[object, ...]:
    """Returns the options with which a node answers as ledger.example."""
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
        "/CN=test", "-addext", "subjectAltName=DNS:ledger.example", "-keyout", KEY, "-out", CERTIFICATE)
    return "--api-name", "ledger.example", "--tls-cert", CERTIFICATE, "--tls-key", KEY


def with_host_name(node: Node) -> types.SimpleNamespace:
    return types.SimpleNamespace(api=node.api.replace("http://127.0.0.1", "https://ledger.example"))


def start_trusting_browser() -> Browser:
    key = x509.load_pem_x509_certificate(CERTIFICATE.read_bytes()).public_key()
    pin = base64.b64encode(hashlib.sha256(key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)).digest())
    return Browser(RESOLVE, f"--ignore-certificate-errors-spki-list={pin.decode()}")


def add_authenticator(page: Tab, has_prf: bool) -> dict[str, str]:
    page.call("WebAuthn.enable")
    return page.call("WebAuthn.addVirtualAuthenticator", options={
        "protocol": "ctap2", "ctap2Version": "ctap2_1", "transport": "internal", "hasResidentKey": True,
        "hasUserVerification": True, "isUserVerified": True, "hasPrf": has_prf})
