"""Makes certificates, and sends requests with and without TLS."""
import datetime
import hashlib
import http.client
import ipaddress
import ssl

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from harness import check_answer

from harness import FOLDER


class Certificate:
    """It belongs to an authority if there is no `name`, and is self-signed if there is no `issuer`."""

    def __init__(self, file: str, name: str | None = None, issuer: "Certificate | None" = None,
                 expired: bool = False) -> None:
        self.path, self.key = FOLDER / f"{file}.crt", FOLDER / f"{file}.key"
        self.private = ec.generate_private_key(ec.SECP256R1())
        self.subject = x509.Name.from_rfc4514_string(f"CN={file}")
        signer = issuer or self
        now, day = datetime.datetime.utcnow(), datetime.timedelta(days=1)
        first = datetime.datetime(2020, 1, 1)  # The clocks of stored registers show the past.
        builder = x509.CertificateBuilder(signer.subject, self.subject, self.private.public_key(),
                                          x509.random_serial_number(), first, now + (-day if expired else day))
        builder = builder.add_extension(x509.BasicConstraints(ca=not name, path_length=None), critical=True)
        # Python 3.13 requires these extensions.
        for identifier in (x509.SubjectKeyIdentifier.from_public_key(self.private.public_key()),
                           x509.AuthorityKeyIdentifier.from_issuer_public_key(signer.private.public_key())):
            builder = builder.add_extension(identifier, critical=False)
        builder = builder.add_extension(x509.KeyUsage(
            digital_signature=True, key_cert_sign=not name, crl_sign=not name, content_commitment=False,
            key_encipherment=False, data_encipherment=False, key_agreement=False, encipher_only=False,
            decipher_only=False), critical=True)
        if name:
            host = x509.IPAddress(ipaddress.ip_address(name)) if name[0].isdigit() else x509.DNSName(name)
            builder = builder.add_extension(x509.SubjectAlternativeName([host]), critical=False)
        pem = builder.sign(signer.private, hashes.SHA256()).public_bytes(Encoding.PEM).decode()
        self.fingerprint = fingerprint_of(pem)
        self.path.write_text(pem + (issuer.path.read_text() if issuer else ""))
        self.key.write_bytes(self.private.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))


def fingerprint_of(pem):
    return hashlib.sha256(ssl.PEM_cert_to_DER_cert(pem)).digest().hex(":").upper()


def connect(host, port, trusted, version=ssl.TLSVersion.TLSv1_3):
    """Returns a connection that accepts only the certificate or authority in the file `trusted`."""
    context = ssl.create_default_context(cafile=trusted)
    context.maximum_version = version
    return http.client.HTTPSConnection(host, port, context=context, timeout=120)


def request(connection, path, method="GET", body=None, **headers):
    """Returns the response with its `body`."""
    connection.request(method, path, body, {name.replace("_", "-"): value for name, value in headers.items()})
    response = connection.getresponse()
    response.body = response.read()
    check_answer(method, path, response, response.body)
    return response
