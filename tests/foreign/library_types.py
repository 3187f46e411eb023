"""tsc and mypy accept right uses of what `contract types` prints, and refuse wrong ones.  Both libraries check the
formats of strings."""
import json

from foreign import npm
from harness import CLIENTS, FOLDER, jotchain
from jotchain import ArgumentError
from jotchain.schema import Sealer
from libraries import fails, run

SOURCE = FOLDER / "shop.jot"
SOURCE.write_text(r"""contract shop version 1;
collection products owned { key id: string(1..9); price: decimal(2); buyer: private(owner) string(1..9); create; }
collection orders {
    key id: string(1..9);
    day: date;
    class: string("new", "*/ \"paid\" \\") default "new";
    lines: [{ product: ref products; count: int(1..9); }](1..5);
    create;
    delete with reason;
    sign checked "Checked" by reviewer;
}
""")
ORDER = {"id": "1", "day": "2027-03-01", "lines": [{"product": "P", "count": 2}]}
RIGHT = [{"action": "create_order", "record": ORDER},
         {"action": "create_order", "record": ORDER | {"class": '*/ "paid" \\'}},
         {"action": "create_product", "record": {"id": "P", "price": "1.50", "buyer": "Ada"}},
         {"action": "delete_order", "id": "1", "reason": "Twice"},
         {"action": "sign_order_checked", "id": "1", "revision": 1},
         {"action": "unsign_order_checked", "id": "1", "revision": 2, "reason": "Too early"}]
WRONG = [{"action": "create_order", "record": ORDER | {"class": "old"}},
         {"action": "create_order", "record": ORDER | {"lines": [{"product": "P", "count": "2"}]}},
         {"action": "create_product", "record": {"id": "P", "price": 1.5, "buyer": "Ada"}},
         {"action": "delete_order", "reason": "Twice"},
         {"action": "delete_order", "id": "1"}]

assert "either" in jotchain("contract", "types", SOURCE, code=2)
for option, file in ("--typescript", "register.ts"), ("--python", "register.py"):
    (FOLDER / file).write_text(jotchain("contract", "types", SOURCE, option))
    assert "shop_index" not in (FOLDER / file).read_text()

# Both checkers fail if a line that is marked as wrong has no error.
(FOLDER / "package.json").write_text('{"type": "module"}')
(FOLDER / "usage.ts").write_text("\n".join([
    f"import {{Client}} from {json.dumps(str(CLIENTS / 'js/src/client.js'))};",
    'import type {Action, Records} from "./register.js";',
    "declare const client: Client;",
    'const {records: [{value}]} = await client.list<Records["orders"]>("orders");',
    "value.lines[0].count.toFixed();",
    "// @ts-expect-error\nvalue.days;",
    *(f"await client.submit({json.dumps(action)} satisfies Action);" for action in RIGHT),
    *(f"// @ts-expect-error\n({json.dumps(action)}) satisfies Action;" for action in WRONG)]))
npm.install()
run(npm.TREE / "node_modules/.bin/tsc", "--strict", "--noEmit", "--allowJs", "--skipLibCheck", "--target", "es2022",
    "--module", "nodenext", FOLDER / "usage.ts")


def annotate(number: int, action: dict[str, object]) -> str:
    return f"action{number}: register.{str(action['action']).title().replace('_', '')}Action = {action!r}"


(FOLDER / "usage.py").write_text("\n".join([
    "import decimal, register",
    "product: register.CreateProductActionRecord = {'id': 'P', 'price': decimal.Decimal('1.5'), 'buyer': 'Ada'}",
    "def count(order: register.OrdersRecord) -> int: return order['lines'][0]['count']",
    "def price(product: register.ProductsRecord) -> float: return product['price']  # type: ignore",
    *(annotate(number, action) for number, action in enumerate(RIGHT)),
    "actions: list[register.Action] = [action0, action3]",
    *(annotate(number, action) + "  # type: ignore" for number, action in enumerate(WRONG, len(RIGHT)))]))
run("/usr/bin/mypy", "--strict", "--config-file=", "--cache-dir", FOLDER / "mypy", FOLDER / "usage.py")
run("/usr/bin/python3", "-B", FOLDER / "usage.py")

FORMATS = {  # valid and invalid texts
    "date": (["0001-01-01", "2000-02-29", "9999-12-31"],
             ["0000-01-01", "2100-02-29", "2027-04-31", "2027-13-01", "2027-3-1", "20270301", "2027-03-01\n", ""]),
    "instant": (["0001-01-01T00:00:00Z", "2000-02-29T23:59:59Z"],
                ["2027-03-01", "2027-03-01T24:00:00Z", "2027-03-01T23:59:60Z", "2027-03-01T12:00:00+01:00",
                 "2027-03-01T12:00:00.0Z", "2027-02-30T12:00:00Z", "2027-03-01T12:00:00Z\n"]),
    "decimal:2": (["0.00", "-0.01", "9" * 16 + ".99"],
                  ["-0.00", "1.5", "1.500", "01.50", "+1.50", ".50", "1,50", "1.50\n", "\u0661.50", "9" * 17 + ".99"]),
    "key": (["a", "\xe4" * 64], ["", "\xe4" * 64 + "a", "a\n", "\x85"]),
    "wallet": (["-_" + "A" * 40 + "E"], ["A" * 42, "A" * 42 + "B", "A" * 43 + "\n", "\xe4" + "A" * 42]),
    "ref:products": (["P"], ["\t"]),
    "text": (["", "a\nb"], [])}
for name, (valid, invalid) in FORMATS.items():
    for text in valid:
        assert Sealer().seal({"type": "string", "format": name}, text) == text
    for text in invalid:
        fails(ArgumentError, Sealer().seal, {"type": "string", "format": name}, text)
run("node", "--input-type=module", "--eval", f"""
    import assert from "node:assert";
    import {{ArgumentError, Sealer}} from {json.dumps(str(CLIENTS / "js/src/index.js"))};
    for (const [format, [valid, invalid]] of Object.entries({json.dumps(FORMATS)})) {{
      const seal = (text) => new Sealer().seal({{type: "string", format}}, text);
      for (const text of valid) assert.equal(await seal(text), text);
      for (const text of invalid) await assert.rejects(seal(text), ArgumentError, text);
    }}""")
