"""Another library can use our attack vectors: the npm package `jose` agrees on all valid and invalid tokens.  It
accepts those that are only outside our profile, which shows that their signatures are genuine."""
import json

from harness import TESTS
from foreign import npm

vectors = json.loads((TESTS / "vectors/jose/attacks.json").read_text())
accepted = npm.node("jose_attacks.cjs", **vectors)
for test in vectors["tests"] + vectors["jwe"]["tests"]:
    if test["result"] != "malformed":
        assert (test["name"] in accepted) == (test["result"] != "invalid"), test
