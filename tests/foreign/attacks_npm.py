"""Another library can use our attack vectors: the npm package `jose` agrees on all valid and invalid tokens.  It
accepts those that are only outside our profile, which shows that their signatures are genuine."""
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "functional"))
from harness import TESTS
import npm

vectors = json.loads((TESTS / "vectors/jose/attacks.json").read_text())
accepted = npm.node("jose_attacks.cjs", **vectors)
for test in vectors["tests"] + vectors["jwe"]["tests"]:
    if test["result"] != "malformed":
        assert (test["name"] in accepted) == (test["result"] != "invalid"), test
