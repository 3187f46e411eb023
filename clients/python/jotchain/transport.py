# SPDX-License-Identifier: Apache-2.0
"""HTTP requests to one node."""
import contextlib
import http.client
import ipaddress
import itertools
import json
import random
import ssl
import time
import types
from urllib.parse import quote, urlencode, urlsplit

from .encoding import canonical_json, matches, sha256
from .errors import ApiError, CertificateError, InputError, NetworkError, VerificationError, verify

ANSWER_BYTES_MAX = 128 << 20
DEFAULT_PORTS = {"http": 80, "https": 443}


def api_path(*parts):
    """Returns the path of an endpoint.  A part can contain slashes."""
    return "/v1/" + "/".join(quote(part, safe="") for part in parts)


def function_path(name: str) -> str:
    """The source of a large contract would be most of the answer."""
    return api_path("functions", name) + "?source=false"


def backoff_seconds(failures):
    """The pause is random, so that clients do not all return at once."""
    return 2 ** min(failures, 4) / 4 * random.uniform(1, 2)


def parse_answer(data):
    try:
        return json.loads(data)
    except (ValueError, RecursionError):
        raise VerificationError("The answer is not JSON. Check the address of the node.") from None


def _is_loopback(host):
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def _format_query(query):
    values = {name: json.dumps(value) if isinstance(value, bool) else value
              for name, value in query.items() if value is not None}
    return "?" + urlencode(values, doseq=True, quote_via=quote) if values else ""


def _read_document(response):
    data = response.read(ANSWER_BYTES_MAX + 1)
    verify(len(data) <= ANSWER_BYTES_MAX, "The answer is larger than 128 MiB. Ask for less.")
    if response.length:
        raise http.client.IncompleteRead(b"")
    return parse_answer(data)


def _read_problem(response):
    problem = None
    with contextlib.suppress(VerificationError):  # Proxies send HTML.
        problem = _read_document(response)
    seconds = response.headers["Retry-After"]
    return ApiError(response.status, problem if isinstance(problem, dict) else {},
                    int(seconds) if matches("[0-9]{1,9}", seconds) else 0)


def _create_tls_context(is_pinned):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    if is_pinned:
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    else:
        context.load_default_certs()
    return context


class Transport:
    """Uses neither redirects nor proxies, so credentials reach only `origin`.  Any thread can use it."""

    def __init__(self, url, fingerprint=None, timeout_seconds=30, retry_seconds=60):
        parts = urlsplit(url)
        scheme, host, is_pinned = parts.scheme, parts.hostname, fingerprint is not None
        if not (host and scheme == "https" or scheme == "http" and _is_loopback(host) and not is_pinned):
            raise InputError(f"Others could read the connection to {url}. Use https://.")
        self._address = host, parts.port or DEFAULT_PORTS[scheme]
        port = "" if parts.port in (None, DEFAULT_PORTS[scheme]) else f":{parts.port}"
        self.origin = f"{scheme}://[{host}]{port}" if ":" in host else f"{scheme}://{host}{port}"
        self._prefix = quote(parts.path.rstrip("/"), safe="/%:@!$&'()*+,;=")  # under which a proxy serves the node
        self._tls = _create_tls_context(is_pinned) if scheme == "https" else None
        self._fingerprint, self._timeout_seconds, self._retry_seconds = fingerprint, timeout_seconds, retry_seconds

    def request(self, path, query=None, body=None, token=None, retry=True, **options):
        """Returns the document.  Repeats the request while the node is busy."""
        deadline = time.monotonic() + self._retry_seconds
        for failures in itertools.count():
            try:
                with self.open(path, query, body, token, **options) as response:
                    return _read_document(response)
            except ApiError as error:
                seconds = max(error.retry_after_seconds, backoff_seconds(failures))
                # After a proxy's 502, the node may have done what a body asked for.
                may_repeat = error.status in (429, 503) or (error.status == 502 and body is None)
                if not retry or not may_repeat or time.monotonic() + seconds > deadline:
                    raise
            time.sleep(seconds)

    @contextlib.contextmanager
    def open(self, path, query=None, body=None, token=None, timeout_seconds=None, headers=None):
        """Sends a request once, and gives the response, whose body has not been read.  A generator as `body` yields
        the bytes of a file."""
        headers = (headers or {}) | ({"Authorization": f"Bearer {token}"} if token else {})
        if isinstance(body, types.GeneratorType):
            headers["Content-Type"] = "application/octet-stream"
        elif body is not None:
            headers["Content-Type"] = "application/jwt" if isinstance(body, str) else "application/json"
            body = body.encode() if isinstance(body, str) else canonical_json(body)
        try:
            with contextlib.closing(self._connect(timeout_seconds or self._timeout_seconds)) as connection:
                target = self._prefix + path + _format_query(query or {})
                connection.request("GET" if body is None else "POST", target, body, headers)
                with connection.getresponse() as response:
                    if response.status // 100 != 2:
                        raise _read_problem(response)
                    yield response
        except ssl.SSLCertVerificationError as error:
            raise CertificateError(f"No authority confirms the certificate of {self.origin}. Ask its operator for the "
                                   "fingerprint, and pass it as `fingerprint`.") from error
        except (OSError, http.client.HTTPException) as error:
            if "VERSION" in (reason := getattr(error, "reason", None) or "") or "PROTOCOL" in reason:
                raise NetworkError(f"{self.origin} speaks neither TLS 1.2 nor TLS 1.3 ({reason}).") from error
            raise NetworkError(f"{self.origin} does not answer. Check that the node runs.") from error

    def _connect(self, timeout_seconds):
        if not self._tls:
            return http.client.HTTPConnection(*self._address, timeout=timeout_seconds)
        connection = http.client.HTTPSConnection(*self._address, timeout=timeout_seconds, context=self._tls)
        connection.connect()
        shown = sha256(connection.sock.getpeercert(binary_form=True))
        if self._fingerprint is None or shown.hex() == self._fingerprint.replace(":", "").lower():
            return connection
        connection.close()
        raise CertificateError(f"{self.origin} shows the certificate {shown.hex(':').upper()}, which is not the pinned "
                               "one. Ask its operator whether the certificate has changed.")
