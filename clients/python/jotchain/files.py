# SPDX-License-Identifier: Apache-2.0
"""Uploads and downloads attached files, in pieces."""
import hashlib
import mimetypes
import os
import pathlib
import time
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, BinaryIO

from .errors import ApiError, ArgumentError, InputError, NetworkError, WrongOrganisationError, verify
from .schema import READERS
from .transport import api_path, function_path

ROOT = "@file"
# Not every Python knows these.
IMAGE_TYPES = {".avif": "image/avif", ".heic": "image/heic", ".heif": "image/heif", ".hif": "image/heif",
               ".jfif": "image/jpeg", ".jxl": "image/jxl", ".webp": "image/webp"}
NAME_BYTES_MAX = 255
PIECE_BYTES = 1 << 20
FETCH_SECONDS = 600  # The node may have to fetch a large file from another one first.
MISMATCH = "The file does not have the hash in its record. Use another node."

Path = str | os.PathLike[str]


def file_details(value: Mapping[str, Any]) -> Mapping[str, Any] | None:
    """Returns the part with `name`, `type` and `sha256`, or None for a private file that is erased or not revealed."""
    details = value.get("secret", value)
    return details if isinstance(details, Mapping) and "sha256" in details else None


def _check_organisation(client: Any, wallet: str, readers: Iterable[str]) -> None:
    own = client.request(api_path("wallets", wallet)).get("organisation")
    if not own or client.request("/v1/status").get("organisation") not in (own, *readers):
        raise WrongOrganisationError("This node may not read the file, so it was not sent. Use a node of your "
                                     "organisation.")


def _check_argument(params: Mapping[str, Any], argument: str, size: int, media_type: str) -> bool:
    """Returns whether the file must be private."""
    schema, path = params, argument.split(".")
    for step in path:
        schema = schema.get("properties", {}).get(step, {})
        while "items" in schema:
            schema = schema["items"]
    members = schema.get("properties", {})
    if ROOT not in members:
        raise ArgumentError(path, "takes no file")
    if size > (limit := members.get("size", {}).get("maximum", size)):
        raise ArgumentError(path, f"must have at most {limit} bytes")
    allowed = members[ROOT].get("description", media_type).split(",")
    if media_type not in allowed and media_type.partition("/")[0] + "/*" not in allowed:
        raise ArgumentError(path, f"must have the media type {' or '.join(allowed)}")
    return "secret" in members


def upload(client: Any, wallet: str, path: Path, *, action: str | None = None, argument: str = "",
           private: bool | None = None, name: str | None = None, media_type: str | None = None,
           readers: Iterable[str] = ()) -> Any:
    file = pathlib.Path(path)
    name = name or file.name
    suffix = file.suffix or pathlib.PurePath(name).suffix
    guessed, compression = mimetypes.guess_type("file" + suffix)
    guessed = IMAGE_TYPES.get(suffix.lower(), guessed)
    media_type = (media_type or (None if compression else guessed) or "application/octet-stream").lower()
    if len(name.encode()) > NAME_BYTES_MAX or any(character < " " or character == "\x7f" for character in name):
        raise InputError("A file needs a name of 1 to 255 bytes without control characters.")
    if not (size := file.stat().st_size) or not file.is_file():
        raise InputError(f"{file} is empty or not a regular file, so it cannot be attached.")
    if action:
        params = client.request(function_path(action))["params"]
        private = _check_argument(params, argument, size, media_type)
        if private and READERS in params["properties"]:
            _check_organisation(client, wallet, readers)
    elif private is None:
        raise InputError("Pass `action` and `argument`, or `private`.")
    client.request("/v1/files", {"size": size})
    digest, changed = hashlib.sha256(), InputError(f"{file} has changed during its upload.")

    def read(source: BinaryIO) -> Iterator[bytes]:
        while (left := size - source.tell()) > 0:
            if not (piece := source.read(min(left, PIECE_BYTES))):
                raise changed
            digest.update(piece)
            yield piece

    with file.open("rb") as source:
        value = client.request("/v1/files", {"private": 1 if private else None}, read(source),
                               headers={"Content-Length": str(size)}, retry=False)
        if source.read(1):
            raise changed
    verify((file_details(value) or {}).get("sha256") == digest.hexdigest() and value.get("size") == size,
           "The node has stored another content. Try again, or use another node.")
    value.get("secret", value).update(name=name, type=media_type)  # A proxy could log them in a query.
    return value


def _read_pieces(transport: Any, token: str | None, value: Mapping[str, Any], key: str | None) -> Iterator[bytes]:
    deadline = time.monotonic() + FETCH_SECONDS
    while True:
        try:
            with transport.open(api_path("files", value[ROOT]), {"size": value["size"]}, token=token,
                                headers=key and {"File-Key": key}) as response:
                while piece := response.read(PIECE_BYTES):
                    yield piece
                if response.length:
                    raise NetworkError("The node has sent only a part of the file. Try again.")
            return
        except ApiError as error:
            seconds = max(error.retry_after_seconds, 1)
            if error.status not in (429, 503) or time.monotonic() + seconds > deadline:
                raise
        time.sleep(seconds)


def download(transport: Any, token: str | None, value: Mapping[str, Any], path: Path, replace: bool) -> None:
    if ROOT not in value or not (details := file_details(value)):
        raise InputError("This is no file, or it is private and erased or not revealed.")
    if not replace and os.path.lexists(path):
        raise InputError(f"{path} exists. Choose another path, or pass replace=True.")
    draft, digest = pathlib.Path(path).with_name(f".download.{os.urandom(8).hex()}"), hashlib.sha256()
    descriptor = os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600 if "secret" in value else 0o666)
    try:
        with open(descriptor, "wb") as output:
            for piece in _read_pieces(transport, token, value, details.get("key")):
                verify(output.tell() + len(piece) <= value["size"], MISMATCH)
                digest.update(piece)
                output.write(piece)
            verify(output.tell() == value["size"] and digest.hexdigest() == details["sha256"], MISMATCH)
        if replace:
            draft.replace(pathlib.Path(path))
        else:
            os.link(draft, path)  # Unlike a rename, this replaces no file.
    finally:
        draft.unlink(missing_ok=True)
