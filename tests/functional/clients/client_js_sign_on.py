"""The library for JavaScript signs through the node after single sign-on: clients/js/test/sign_on.js."""
from harness import CLIENTS
from libraries import run
from samples import sample
from sign_on import Office

office = Office().make_ready()
office.provider.account("rita", groups=["clerks", "reviewers"])
office.provider.account("tom", groups=["clerks"])
office.manage(sample("S1"))
run("node", CLIENTS / "js/test/sign_on.js", office.node.api)
