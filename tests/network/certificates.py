"""Makes certificates with `openssl`, and sends requests with and without TLS."""
import hashlib
import http.client
import ssl
import subprocess

from harness import FOLDER


class Certificate:
    """It belongs to an authority if there is no `name`, and is self-signed if there is no `issuer`."""

    def __init__(self, file, name=None, issuer=None, expired=False):
        self.path, self.key = FOLDER / f"{file}.crt", FOLDER / f"{file}.key"
        command = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc",
                   "-days", "2", "-subj", f"/CN={file}", "-out", self.path, "-keyout", self.key]
        if name:
            command += ["-addext", f"subjectAltName={name}", "-addext", "basicConstraints=CA:FALSE"]
        if issuer:
            command += ["-CA", issuer.path, "-CAkey", issuer.key]
        subprocess.run(["faketime", "-f", "-3d" if expired else "-1h", *command], check=True, capture_output=True)
        self.fingerprint = fingerprint_of(self.path.read_text())
        if issuer:
            self.path.write_text(self.path.read_text() + issuer.path.read_text())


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
    return response
