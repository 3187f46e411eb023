"""Asks a node to check a spreadsheet, and compares each line of the answer with the OpenAPI document."""
import dataclasses
import json
from typing import Any

from harness import Node, api_description, fetch

Document = dict[str, Any]


@dataclasses.dataclass
class Preview:
    status: int
    last: Document  # the last line, or the problem
    file: Document
    rows: list[Document]


def request_design(node: Node, token: str, body: Document, file: bytes | None = None) -> Document:
    """Asks for a proposal for the file, or else for cells, values or a draft.  Returns the last line or a problem."""
    plain = "cells" if "cells" in body else "values" if "formulas" in body else "compile"
    name, kind, rest = (plain, "json", b"") if file is None else ("proposal", "octet-stream", b"\n" + file)
    answer = fetch(f"{node.api}/v1/design/{name}", json.dumps(body).encode() + rest,
                   {"Authorization": f"Bearer {token}", "Content-Type": f"application/{kind}"})[1]
    last: Document = json.loads(answer.splitlines()[-1])
    schema = {"$ref": "#/components/schemas/" + ("Problem" if "status" in last else "DesignLine")}
    api_description().check_value(schema, last, "The last line of the design")
    return last


def request_preview(node: Node, token: str, action: str, content: str | bytes, **options: object) -> Preview:
    body = json.dumps(options).encode() + b"\n" + (content.encode() if isinstance(content, str) else content)
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/octet-stream"}
    status, answer = fetch(f"{node.api}/v1/import/{action}", body, headers)
    lines = [json.loads(line) for line in answer.splitlines()]
    for line in lines:
        schema = {"$ref": "#/components/schemas/" + ("Problem" if "status" in line else "ImportLine")}
        api_description().check_value(schema, line, "A line of the preview")
    file: Document = next((line["file"] for line in lines if "file" in line), {})
    return Preview(status, lines[-1], file, [row for line in lines for row in line.get("rows", [])])
