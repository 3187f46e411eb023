// SPDX-License-Identifier: Apache-2.0
// lang/assembler: every program that it accepts is a valid image, errors have a position in the
// text, and no text takes long.
#include <algorithm>

#include "fuzz.hpp"
#include "lang/assembler.hpp"

FUZZ(input) {
    const auto assembly = lang::assemble(input);
    if (!assembly) {
        const auto& [line, column, message] = assembly.error();
        CHECK(line >= 1 && column >= 1 && !message.empty());
        CHECK(line <= 1 + std::ranges::count(input, '\n'));
        return;
    }
    const auto decoded = oisc::decode(oisc::encode(assembly->image));
    CHECK(decoded && *decoded == assembly->image);
    const auto again = lang::assemble(input);
    CHECK(again && again->image == assembly->image && again->labels == assembly->labels);
    for (const auto& [name, address] : assembly->labels)
        CHECK(!name.empty() && address >= 0 &&
              address <= static_cast<std::int64_t>(assembly->image.cells.size()));
}
