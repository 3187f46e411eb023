"""Both libraries refuse a decimal outside its range before they sign, also a private one."""
import json
import subprocess

import pytest

from harness import CLIENTS
from jotchain.errors import ArgumentError
from jotchain.schema import Sealer

PUBLIC = {"type": "string", "format": "decimal:1", "description": "from -1.5 to 90071992547409930.0"}
PRIVATE = {"type": "array", "description": f"private {json.dumps(PUBLIC)}", "items": {"properties": {"...": {}}}}
INSIDE, OUTSIDE = ["-1.5", "-0.1", "99.0", "90071992547409930.0"], ["-1.6", "90071992547409930.1"]


@pytest.mark.parametrize("schema", [PUBLIC, PRIVATE])
def test_python(schema: dict) -> None:
    for text in INSIDE:
        Sealer().seal(schema, text)
    for text in OUTSIDE:
        with pytest.raises(ArgumentError, match="must be from -1"):
            Sealer().seal(schema, text)


def test_javascript() -> None:
    subprocess.run(["node", "--input-type=module", "--eval", f"""
        import assert from "node:assert";
        import {{Sealer}} from {json.dumps(str(CLIENTS / "js/src/index.js"))};
        for (const schema of {json.dumps([PUBLIC, PRIVATE])}) {{
          for (const text of {INSIDE}) await new Sealer().seal(schema, text);
          for (const text of {OUTSIDE}) await assert.rejects(new Sealer().seal(schema, text), /must be from -1/);
        }}"""], check=True)
