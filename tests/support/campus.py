"""A faculty on its day of enrolment: one node of a closed network, a term with 60 courses, and many students.

The students S1, S2 and so on have wallets, and five released results each.  S1 is Ivo, who has a wallet file.  Wen is
a registrar.  The other keys share their primes, which is quick, and good for nothing but a test."""
import hashlib
import itertools
import math
from collections.abc import Iterable, Iterator
from typing import Any

from cryptography.hazmat.primitives.asymmetric import rsa

import jotchain
from browser.office import ANNA, IVO, WEN, create_office
from harness import cache_passphrase_keys
from laboratories import sign_in
from releases.register import wait_until_readable

COURSES, PAST_RESULTS = 60, 5
EXPONENT = 65537
SHA256_PREFIX = bytes.fromhex("3031300d060960864801650304020105000420")  # RFC 8017, section 9.2


class QuickKey:
    """The library would spend a tenth of a second on checking each key."""
    key_size = 2048

    def __init__(self, p: int, q: int) -> None:
        d = pow(EXPONENT, -1, math.lcm(p - 1, q - 1))
        self.numbers = {"n": p * q, "e": EXPONENT, "d": d, "p": p, "q": q, "dp": d % (p - 1), "dq": d % (q - 1),
                        "qi": pow(q, -1, p)}

    def public_key(self) -> rsa.RSAPublicKey:
        return rsa.RSAPublicNumbers(EXPONENT, self.numbers["n"]).public_key()

    def sign(self, text: bytes, *_: object) -> bytes:
        p, q, dp, dq, qi = (self.numbers[name] for name in ("p", "q", "dp", "dq", "qi"))
        padded = int.from_bytes(b"\1" + (b"\0" + SHA256_PREFIX + hashlib.sha256(text).digest()).rjust(254, b"\xff"))
        by_q = pow(padded, dq, q)
        return (by_q + q * ((pow(padded, dp, p) - by_q) * qi % p)).to_bytes(256)


def make_keys() -> Iterator[QuickKey]:
    primes: list[int] = []
    while True:
        made = rsa.generate_private_key(EXPONENT, QuickKey.key_size).private_numbers()
        for prime in made.p, made.q:
            yield from (QuickKey(prime, other) for other in primes if (prime * other).bit_length() == QuickKey.key_size)
            primes.append(prime)


def name_course(number: int) -> str:
    return f"C{number % COURSES + 1}"


class Campus:
    def __init__(self, students: int, with_results: int, clerks: int = 0) -> None:
        """Only the first `with_results` students have results."""
        cache_passphrase_keys()
        roles = "registrar,reads_students,reads_results"
        self.node = node = create_office("Faculty", *WEN.registration(roles), template="faculty", closed=True)
        wait_until_readable(node.start("--alone", "--api-rate", 0), "students")
        self.anna, self.wen = sign_in(node, ANNA), sign_in(node, WEN)
        keys = make_keys()
        self.keys = {f"S{number}": next(keys) for number in range(2, students + 1)}
        self.clerks = {f"Clerk {number}": next(keys) for number in range(clerks)}
        self.wallets = {"S1": IVO} | {name: jotchain.Wallet(key) for name, key in self.keys.items()}
        staff = {name: jotchain.Wallet(key) for name, key in self.clerks.items()}
        self.submit(self.anna, ({"action": "register_wallet", "roles": sorted(roles.split(",")) if name in staff
                                 else ["student"], "token": wallet.registration_request(name, node.network)}
                                for name, wallet in (self.wallets | staff).items()), 8)
        self.submit(self.wen, ({"action": "create_student", "record": {
            "id": name, "name": f"Student {name}", "department": "Physics", "account": wallet.key_id}}
            for name, wallet in self.wallets.items()))
        courses = [name_course(number) for number in range(COURSES)]
        self.submit(self.wen, ({"action": "create_course", "record": {
            "id": course, "name": f"Course {course}", "department": "Physics"}} for course in courses))
        past = [{"course": name_course(number + 1 + step), "student": name}
                for number, name in enumerate(itertools.islice(self.wallets, with_results))
                for step in range(PAST_RESULTS)]
        self.submit(self.wen, ({"action": "enrol_student", **one} for one in past))
        self.submit(self.wen, (self.release_grade(**one) for one in past))
        self.submit(self.wen, [{"action": "begin_term", "name": "Winter"},
                               *({"action": "offer_course", "course": course} for course in courses)])

    @staticmethod
    def release_grade(course: str, student: str, grade: str = "2.0", revision: int = 1) -> dict[str, Any]:
        record = {"course": course, "student": student, "attempt": 1, "grade": grade, "state": "final"}
        return {"action": "update_result", "record": record, "revision": revision, "reason": "Examination"}

    @staticmethod
    def submit(client: Any, actions: Iterable[dict[str, Any]], at_once: int = 16) -> None:
        rest = iter(actions)
        sent = [client.submit(*part) for part in iter(lambda: list(itertools.islice(rest, at_once)), [])]
        client.follow(sent[-1]["id"])
