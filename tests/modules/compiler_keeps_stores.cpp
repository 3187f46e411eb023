// SPDX-License-Identifier: Apache-2.0
// Fails if the compiler drops a value that must survive an exception.
//
// With any optimisation, g++ 12 assumes that `x = f()` overwrites the members of a struct even if
// `f` throws.  Its pass for dead stores then deletes the earlier values.  CMakeLists.txt switches
// this pass off.  g++ 14.2 and clang 19 are right.
#include <stdexcept>

namespace {

struct Pair {
    long values[2];
};

Pair fail() { throw std::runtime_error{"no pair"}; }

// The optimiser cannot see through `volatile`.
Pair (*volatile make_pair)() = fail;
volatile long fallback = 2301;
volatile int position = 1;

}  // namespace

int main() {
    Pair pair{{fallback, fallback}};
    try {
        pair = make_pair();
    } catch (const std::runtime_error&) {  // the pair keeps its values
    }
    return pair.values[position] == fallback ? 0 : 1;
}
