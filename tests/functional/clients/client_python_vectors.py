"""The library for Python accepts exactly the valid test vectors."""
# Threat: forged-proof, forged-disclosure
import json

from harness import TESTS
from jotchain import ArgumentError, VerificationError, verify_proof
from jotchain.decimals import pad_decimals
from jotchain.disclosures import split_sd_jwt
from jotchain.encoding import canonical_json, from_base64url, parse_json
from jotchain.schema import Sealer


def read(name):
    return json.loads((TESTS / f"vectors/{name}.json").read_text())


def check_all(vectors, is_right):
    for vector in vectors:
        is_valid = vector["rule"] is None and vector.get("trusted", True)
        try:
            assert is_right(vector) and is_valid, vector["name"]
        except VerificationError:
            assert not is_valid, vector["name"]


def is_decoded(vector):
    if "json" in vector:
        return canonical_json(parse_json(bytes.fromhex(vector["json"]))).decode() == vector.get("canonical")
    return from_base64url(vector["base64url"]).hex() == vector.get("bytes")


def find_pointer(schema, value):
    try:
        Sealer().seal(schema, value)
    except ArgumentError as error:
        return "".join("/" + name.replace("~", "~0").replace("/", "~1") for name in error.path)
    return None


proofs = read("proofs")
proofs.append(proofs[0] | {"name": "the verifier knows nothing", "network": None, "trusted": False})
check_all(proofs, lambda vector: verify_proof(vector["token"], network=vector["network"], pin=vector.get("pin")))
check_all(read("disclosures"), lambda vector: split_sd_jwt(vector["text"])[1] == vector.get("values"))
check_all(read("encodings"), is_decoded)
for schema in read("schemas"):
    for case in schema.get("values", ()):
        assert find_pointer(schema["schema"], case["value"]) == case["pointer"], (schema["name"], case)

values = read("../value_cases")
for case in (one for one in values["cases"] if one["locale"] == "program"):
    schema, repeat = values["schemas"][case["schema"]], case.get("repeat", 1)
    if case.get("private"):
        schema = {"type": "array", "items": {"properties": {"...": {}}}, "description": "private " + json.dumps(schema)}
    value = pad_decimals(schema, case["text"] * repeat)
    assert (value if find_pointer(schema, value) is None else "") == case.get("value", "") * repeat, case
