"""The plain API on the usual register, among tools that repeat, compress and rewrite: curl, Caddy and nginx."""
import datetime
import json
import pathlib
import re
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple
from urllib.parse import quote, urljoin

import pytest

from caddy import run_caddy
from harness import TESTS, Node
from nginx import Nginx
from node_fixtures import isolate
from service_accounts import add_account
from usual_register import restart, start_usual_register


class Answer(NamedTuple):
    status: int
    headers: dict[str, list[str]]
    body: Any


def curl(url: str, *options: str) -> Answer:
    done = subprocess.run(["curl", "-s", "-w", "%{stderr}[%{http_code},%{header_json}]", *options, url],
                          capture_output=True, text=True, check=True)
    status, headers = json.loads(done.stderr)
    return Answer(status, headers, json.loads(done.stdout.strip().rpartition("\n")[2]))  # of the last attempt


class Shop(NamedTuple):
    node: Node
    key: str

    def ask(self, url: str, *options: str, **body: object) -> Answer:
        data = ["--json", json.dumps(body)] if body else []
        return curl(urljoin(f"{self.node.api}/v1/tables/", url), "--oauth2-bearer", self.key, *options, *data)


@pytest.fixture(scope="module")
def shop(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Shop]:
    with isolate(tmp_path_factory.mktemp("tools")):
        node = start_usual_register()
        yield Shop(node, add_account(node).key)


def test_the_times_of_javascript_and_python_are_written_and_found(shop: Shop) -> None:
    script = "new Date(Date.UTC(2019, 0, 1, 9, 30)).toISOString()"
    zone = datetime.timezone(datetime.timedelta(hours=1))
    times = [subprocess.check_output(["node", "-p", script], text=True).strip(),
             datetime.datetime(2019, 1, 1, 10, 30, 0, 999_999, zone).isoformat()]
    for count, time in enumerate(times, 1):
        assert shop.ask("payments", member="M020", paid=time, amount=1).body.get("paid") == "2019-01-01T09:30:00Z"
        assert shop.ask(f"payments?where.paid={time}").body["total"] == count


@pytest.mark.parametrize("coding", ["gzip", "zstd"])
def test_the_tag_of_a_compressing_caddy_matches(shop: Shop, coding: str, tmp_path: pathlib.Path) -> None:
    with run_caddy(f"encode {coding} {{\nminimum_length 1\n}}\nreverse_proxy {shop.node.api}", tmp_path) as proxy:
        url = f"{proxy}/v1/tables/members/M020"
        read = shop.ask(url, "--compressed")
        tag, = read.headers["etag"]
        assert tag == f'"{read.body["revision"]}-{coding}"'
        for status in 200, 412:
            assert shop.ask(url, "-X", "PATCH", "-H", f"If-Match: {tag}", city=coding, _reason="Moved").status == status


@pytest.mark.parametrize("path", ["/", "/ledger/"])
def test_the_blocks_of_the_manual_for_nginx_pass_each_key(shop: Shop, path: str) -> None:
    location, = re.findall(rf"location {path} \{{.*?\}}", (TESTS.parent / "docs/INSTALLING.md").read_text(), re.DOTALL)
    nginx = Nginx()
    nginx.start(location.replace("http://127.0.0.1:8001", shop.node.api))
    members = f"{nginx.api}{path}v1/tables/members"
    model = shop.ask("members/M021").body
    required = shop.ask("openapi.json").body["components"]["schemas"]["MembersCreate"]["required"]
    for key in f"2027/00{len(path)}", f"{len(path)}%2F ä+?#", f"{len(path)}//a/../b":
        made = shop.ask(members, **{name: model[name] for name in required} | {"id": key})
        assert made.status == 201, made.body
        assert shop.ask(urljoin(members, made.headers["location"][0])).body == made.body
        assert shop.ask(f"{members}?where.id={quote(key)}&limit=1").body["records"] == [made.body]


def test_a_caller_without_a_valid_credential_is_told_to_get_a_key(shop: Shop, node: Node) -> None:
    for api in shop.node.api, node.api:  # of a closed and an open network
        for options in [], ["--oauth2-bearer", "mistyped"], ["--oauth2-bearer", shop.key[:-1]], ["-u", "a:b"]:
            status, _, problem = curl(f"{api}/v1/tables", *options)
            assert status == 401 and "API key" in problem["detail"] and "jotchain login" not in problem["detail"]
    assert "jotchain login" in curl(f"{node.api}/v1/rights", "--oauth2-bearer", "mistyped").body["detail"]


def test_curl_does_not_repeat_a_write_that_could_apply_twice(shop: Shop) -> None:
    def pay(amount: int, *options: str) -> Answer:
        return shop.ask("payments", *options, member="M022", paid="2018-01-01T10:00:00Z", amount=amount)

    shop.node.kill()
    shop.node.start("--member", mine=False)
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(pay, 2, "-H", "Idempotency-Key: second")
        unkeyed, keyed = pay(1, "--retry", "2"), waiting.result()
    assert shop.node.status()["pending"] == 2
    assert (unkeyed.status, unkeyed.body["status"], keyed.status) == (409, 409, 503)
    assert unkeyed.body["code"] == keyed.body["code"] == "outcome_unknown"
    assert "retry-after" in keyed.headers and "retry-after" not in unkeyed.headers

    restart(shop.node, "members")
    repeated = pay(2, "--retry", "2", "-H", "Idempotency-Key: second")
    assert repeated.headers["jotchain-transaction"] == [keyed.body["transaction"]]
    assert shop.ask(f"../transactions/{unkeyed.body['transaction']}?wait=final").body["final"]
    payments = shop.ask("payments?where.paid=2018-01-01T10:00:00Z&sort=amount").body["records"]
    assert [payment["amount"] for payment in payments] == ["1.00", "2.00"]
