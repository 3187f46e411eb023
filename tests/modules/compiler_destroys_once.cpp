// SPDX-License-Identifier: Apache-2.0
// Fails if the compiler destroys a member of a braced list twice after an exception, as g++ 16.2
// does.  Once g++ passes this test, it can build what we ship.
#include <stdexcept>

namespace {

int alive = 0;

struct Counted {
    Counted() { ++alive; }
    Counted(const Counted&) { ++alive; }
    Counted(Counted&&) = delete;
    Counted& operator=(const Counted&) = delete;
    Counted& operator=(Counted&&) = delete;
    ~Counted() { --alive; }
};

struct Inner {
    Counted text;
    int number;
};

struct Outer {
    Inner inner;
    Counted later;
};

Counted fail() { throw std::runtime_error{"no value"}; }

}  // namespace

int main() {
    try {
        const Counted text;
        const Outer outer{{text, 1}, fail()};
    } catch (const std::runtime_error&) {
        return alive == 0 ? 0 : 1;
    }
    return 1;
}
