"""SPEC section 7, Handles and Ports."""
import hashlib
import math
from fractions import Fraction

from authority import NO_ACCESS, READ, WRITE, find_organisation
from disclosures import has_digest_twice
from encoding import NUMBER_MAX, canonical
from formats import is_key, make_key, read_date, read_decimal, read_instant, write_date, write_decimal, write_instant
from machine import OUT_OF_GAS, REFUSED, TOP, TRAPPED, Gas, Halt, run, signed
from tokens import is_name

HANDLES_MAX, MADE_MAX, EVENTS_MAX, MESSAGE_MAX, STACK_MAX = 4_096, 2**20, 64, 256, 1_024
DEPTH_MAX, ERASED_MAX, ERASED_BYTES_MAX = 24, 256, 64
NUMBER, STRING, OBJECT, LIST, BOOLEAN = int, str, dict, list, bool


def size(value):
    """The size of a value as defined for prices."""
    kind = type(value)
    if kind is str:
        return 8 + len(value.encode())
    if kind is list:
        return 32 + sum(map(size, value))
    if kind is dict:
        return 32 + sum(16 + len(name) + size(inner) for name, inner in value.items())
    return 8


def text_size(value):
    return len(value.encode()) if type(value) is str else 0


def written(value):
    return max(size(value), len(canonical(value).encode()))


def depth(value):
    """The depth of the deepest value, counted as in rule 1.06."""
    if type(value) is dict:
        value = list(value.values())
    return 1 + max(map(depth, value)) if type(value) is list and value else 0


def trap_unless(holds):
    if not holds:
        raise Halt(TRAPPED)


def or_trap(value):
    trap_unless(value is not None)
    return value


class Call:
    """A call of a function. It writes its changes to `records`, which is a State."""

    def __init__(self, context, records, access, image, action, memory, gas):
        self.context, self.records, self.access = context, records, access
        self.memory, self.code, self.gas = memory, image.read_only, gas
        constants = image.constants
        self.handles = [None, *constants, action, context["caller"]]
        self.action = len(constants) + 1
        self.handles_end = len(constants) + HANDLES_MAX
        self.made = 0
        self.r = self.x = self.y = self.address = 0
        self.stack, self.events, self.erasures = [], [], []
        self.ports = self.table()
        if image.ports >= 2:
            self.handles.append(context["organisation"])
            self.ports[-53] = (lambda: self.action + 2, None)
            for address, effect in {-54: self.date, -55: self.mkdate, -56: self.decimal, -57: self.mkdecimal,
                                    -58: self.scale, -59: self.unset, -60: self.key}.items():
                self.ports[address] = (None, self.trigger(effect))
        if image.ports >= 3:
            self.ports |= {-61: (None, self.erase), -62: (None, self.trigger(self.instant)),
                           -63: (None, self.trigger(self.mkinstant)), -64: (None, self.trigger(self.hasorg)),
                           -65: (lambda: int(context["held"]), None)}

    # handles

    def value(self, handle, kind=None):
        trap_unless(0 < handle < len(self.handles))
        found = self.handles[handle]
        trap_unless(kind is None or type(found) is kind)
        return found

    def add_handle(self, value):
        trap_unless(len(self.handles) <= self.handles_end)
        self.handles.append(value)
        return len(self.handles) - 1

    def add_value(self, value):
        self.made += size(value)
        trap_unless(self.made <= MADE_MAX)
        return self.add_handle(value)

    def total_size(self, measure, *handles):
        return sum(measure(self.handles[h]) for h in handles if 0 < h < len(self.handles))

    def charge(self, price, per_eight=0, octets=0):
        self.gas.charge(price + per_eight * -(-octets // 8))

    def table(self):
        register = self.register
        found = {
            -2: (lambda: self.r, None), -4: register("x"), -5: register("y"),
            -6: register("address"), -7: (self.load, self.store),
            -8: (lambda: self.action, None), -9: (lambda: self.action + 1, None),
            -10: (lambda: self.context["height"], None),
            -11: (lambda: self.context["time"], None),
            -12: (lambda: self.new({}), None), -13: (None, lambda v: v),
            -14: (self.pop, self.push_word), -45: (lambda: self.new([]), None)}
        for address, effect in {
                -16: self.field, -17: self.int, -18: self.mkint, -19: self.are_equal, -20: self.get,
                -22: self.has, -23: self.set, -25: self.cat, -33: self.role, -34: self.delete,
                -43: self.item, -44: self.len, -46: self.push, -47: self.text, -48: self.sha256,
                -49: self.bool, -50: self.mkbool, -51: self.slice, -52: self.wallet}.items():
            found[address] = (None, self.trigger(effect))
        for address, (price, effect) in ARITHMETIC.items():
            found[address] = (None, self.arithmetic(price, effect))
        found |= {-21: (None, self.put), -26: (None, self.emit), -27: (None, self.fail)}
        return found

    def register(self, name):
        return lambda: getattr(self, name), lambda v: setattr(self, name, v)

    def trigger(self, effect):
        def write(value):
            self.r = effect(value)
        return write

    def arithmetic(self, price, effect):
        def write(value):
            self.gas.charge(price)
            self.r = effect(self.x, value)
        return write

    # memory

    def load(self):
        trap_unless(0 <= self.address < len(self.memory))
        return self.memory[self.address]

    def store(self, value):
        trap_unless(self.code <= self.address < len(self.memory))
        self.memory[self.address] = value

    def pop(self):
        trap_unless(self.stack)
        return self.stack.pop()

    def push_word(self, value):
        trap_unless(len(self.stack) < STACK_MAX)
        self.stack.append(value)

    # values

    def new(self, value):
        """Reading NEW or LIST also sets R."""
        self.charge(15)
        self.r = self.add_value(value)
        return self.r

    def field(self, v):
        self.charge(40, 1, self.total_size(text_size, v))
        found, name = self.value(self.x, OBJECT), self.value(v, STRING)
        return self.add_handle(found[name]) if name in found else 0

    def item(self, v):
        self.charge(10)
        items = self.value(self.x, LIST)
        return self.add_handle(items[v]) if 0 <= v < len(items) else 0

    def int(self, v):
        self.charge(5)
        return self.value(v, NUMBER)

    def mkint(self, v):
        self.charge(15)
        trap_unless(abs(v) <= NUMBER_MAX)
        return self.add_value(v)

    def bool(self, v):
        self.charge(5)
        return int(self.value(v, BOOLEAN))

    def mkbool(self, v):
        self.charge(15)
        return self.add_value(v > 0)

    def are_equal(self, v):
        self.charge(10, 2, self.total_size(size, self.x, v))
        return int(canonical(self.value(self.x)) == canonical(self.value(v)))

    def set(self, v):
        self.charge(40, 6, self.total_size(size, self.x, v) + self.total_size(text_size, self.y))
        found, name, value = self.value(self.x, OBJECT), self.value(self.y, STRING), self.value(v)
        made = {**found, name: value}
        trap_unless(name.isascii() and depth(made) <= DEPTH_MAX)
        return self.add_value(made)

    def unset(self, v):
        self.charge(40, 6, self.total_size(size, self.x, v))
        found, name = self.value(self.x, OBJECT), self.value(v, STRING)
        return self.add_value({other: value for other, value in found.items() if other != name})

    def push(self, v):
        self.charge(40, 6, self.total_size(size, self.x, v))
        made = [*self.value(self.x, LIST), self.value(v)]
        trap_unless(depth(made) <= DEPTH_MAX)
        return self.add_value(made)

    def len(self, v):
        self.charge(10, 2, self.total_size(text_size, v))
        found = self.value(v)
        trap_unless(type(found) in (STRING, LIST, OBJECT))
        return len(found)

    def cat(self, v):
        self.charge(30, 2, self.total_size(size, self.x, v))
        return self.add_value(self.value(self.x, STRING) + self.value(v, STRING))

    def text(self, v):
        self.charge(30, 8, self.total_size(written, v))
        return self.add_value(canonical(self.value(v)))

    def sha256(self, v):
        self.charge(150, 4, self.total_size(text_size, v))
        return self.add_value(hashlib.sha256(self.value(v, STRING).encode()).hexdigest())

    def slice(self, v):
        self.charge(30, 4, self.total_size(text_size, self.x))
        found = self.value(self.x, STRING)
        trap_unless(0 <= self.y <= len(found) and 0 <= v <= len(found) - self.y)
        return self.add_value(found[self.y:self.y + v])

    def role(self, v):
        self.charge(20, 1, self.total_size(text_size, v))
        return int(self.value(v, STRING) in self.context["roles"])

    def wallet(self, v):
        self.charge(300)
        found = self.value(v, STRING)
        is_registered = len(found.encode()) == 43 and self.records.has("wallets", found)
        return int(is_registered and "revoked" not in self.records.get("wallets", found))

    def hasorg(self, v):
        self.charge(1000)
        found = find_organisation(self.records, self.value(v, STRING))
        return int(found is not None and "suspended" not in found)

    # formats

    def instant(self, v):
        self.charge(30)
        return or_trap(read_instant(self.value(v, STRING)))

    def mkinstant(self, v):
        self.charge(120)
        return self.add_value(or_trap(write_instant(v)))

    def date(self, v):
        self.charge(20)
        return or_trap(read_date(self.value(v, STRING)))

    def mkdate(self, v):
        self.charge(80)
        return self.add_value(or_trap(write_date(v)))

    def decimal(self, v):
        self.charge(20)
        return or_trap(read_decimal(self.value(v, STRING), self.y))

    def mkdecimal(self, v):
        self.charge(80)
        return self.add_value(or_trap(write_decimal(v, self.y)))

    def scale(self, v):
        self.charge(20)
        trap_unless(v != 0)
        exact = Fraction(self.x * self.y, v)
        whole = math.floor(abs(exact) + Fraction(1, 2))
        return require_64_bits(whole if exact >= 0 else -whole)

    def key(self, v):
        self.charge(200, 20, self.total_size(written, v))
        return self.add_value(make_key(self.value(v, LIST)))

    # records

    def record_key(self, key, needed=READ):
        collection, key = self.value(self.x, STRING), self.value(key, STRING)
        trap_unless(self.access.get(collection, NO_ACCESS) >= needed and is_key(key))
        return collection, key

    def get(self, v):
        self.charge(200)
        record_key = self.record_key(v)
        if not self.records.has(*record_key):
            return 0
        found = self.records.get(*record_key)
        self.charge(0, 8, written(found))
        return self.add_value(found)

    def has(self, v):
        self.charge(150)
        return int(self.records.has(*self.record_key(v)))

    def delete(self, v):
        self.charge(4000)
        record_key = self.record_key(v, WRITE)
        was = self.records.has(*record_key)
        self.records.delete(*record_key)
        return int(was)

    def put(self, v):
        self.charge(4000, 64, self.total_size(written, v))
        record_key, value = self.record_key(self.y, WRITE), self.value(v)
        trap_unless(depth(value) <= DEPTH_MAX
                    and len(canonical(value).encode()) <= self.context["record_bytes_max"]
                    and not has_digest_twice(value))
        self.records.set(*record_key, value)

    def erase(self, v):
        self.charge(4000, 64, self.total_size(written, v))
        record_key, erasure = self.record_key(self.y, WRITE), self.value(v, OBJECT)
        trap_unless(set(erasure) == {"members", "owner"})
        members, owner = erasure["members"], erasure["owner"]
        trap_unless(type(members) is LIST and 1 <= len(members) <= ERASED_MAX and (owner == "" or is_name(owner))
                    and all(type(name) is STRING and text_size(name) <= ERASED_BYTES_MAX for name in members))
        self.erasures.append((record_key, erasure))

    # events and refusals

    def emit(self, v):
        self.charge(60, 64, self.total_size(written, v) + self.total_size(text_size, self.x))
        text, data = self.value(self.x, STRING), self.value(v)
        trap_unless(len(self.events) < EVENTS_MAX and depth(data) <= DEPTH_MAX)
        self.events.append((text, data))

    def fail(self, v):
        self.charge(10, 1, self.total_size(text_size, v))
        reason = self.value(v, STRING)
        trap_unless(len(reason.encode()) <= MESSAGE_MAX)
        raise Halt(REFUSED, reason)


def require_64_bits(value):
    trap_unless(-TOP <= value < TOP)
    return value


def divide(x, v):
    trap_unless(v != 0)
    whole = abs(x) // abs(v)
    return require_64_bits(whole if (x < 0) == (v < 0) else -whole)


def shift(effect):
    def shifted(x, v):
        trap_unless(0 <= v <= 63)
        return signed(effect(x, v))
    return shifted


ARITHMETIC = {
    -29: (2, lambda x, v: require_64_bits(x * v)), -30: (5, divide),
    -31: (5, lambda x, v: x - divide(x, v) * v), -32: (2, lambda x, v: int(x < v)),
    -35: (2, lambda x, v: require_64_bits(x + v)), -36: (2, lambda x, v: require_64_bits(x - v)),
    -37: (2, lambda x, v: int(x == v)), -38: (2, lambda x, v: x & v),
    -39: (2, lambda x, v: x | v), -40: (2, lambda x, v: x ^ v),
    -41: (2, shift(lambda x, v: x << v)), -42: (2, shift(lambda x, v: (x % 2**64) >> v))}


class CallResult:
    """`gas` is what was charged. `pc` and `message` are None unless the receipt has them."""

    def __init__(self, status, gas, pc, message, events, erasures=()):
        self.status, self.gas, self.pc, self.message, self.events = status, gas, pc, message, events
        self.erasures = erasures


def call(function, image, action, caller, records, gas, access):
    """Calls a function with this gas limit, and this access to each of its collections."""
    meter = Gas(gas)
    loading = 20 + -(-(function["cells"] + len(image.constants)) // 8)
    if gas < loading:
        return CallResult(OUT_OF_GAS, gas, image.entry, None, [])
    meter.charge(loading)
    memory = image.cells + [0] * (function["cells"] - len(image.cells))
    state = Call(caller, records, access, image, action, memory, meter)
    status, pc, message = run(memory, image.read_only, image.entry, meter, state.ports)
    charged = gas if status == OUT_OF_GAS else gas - meter.left
    return CallResult(status, charged, pc, message, state.events if status == 0 else [], state.erasures)
