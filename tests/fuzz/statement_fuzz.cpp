// SPDX-License-Identifier: Apache-2.0
// statements: any bytes as a ZIP file, and any entries under true heads, give findings or a
// refusal. The workbook of accepted entries passes its own comparison.  The first byte of a line
// chooses the trail, because changed entries would only fail their hashes.
#include <ranges>

#include "fuzz.hpp"
#include "statements/refusal.hpp"
#include "statements/statement_fixture.hpp"

namespace {

bool is_refused(const auto& read) try {
    read();
    return false;
} catch (const statements::Refusal&) {
    return true;
} catch (const archive::Error&) {
    return true;
}

}  // namespace

FUZZ(input) {
    const archive::Memory zip{std::string{input}};
    is_refused([&] {
        for (const auto& part : archive::read_directory(zip))
            if (part.size < 1 << 20) CHECK(archive::read_part(zip, part).size() == part.size);
        statements::Contents::open(zip);
    });
    statements::Draft draft;
    draft.subject.owner = "alpha";
    const bool has_no_workbook = is_refused([&] {
        for (const auto piece : input | std::views::split('\n'))
            if (const std::string_view line{piece}; !line.empty())
                draft.add_line(line[0] == 'e'   ? "epochs"
                               : line[0] == 'w' ? "wallets"
                                                : "tools",
                               statements::Line::split(line.substr(1)));
        draft.attach_workbook(draft.write_workbook());
    });
    CHECK(has_no_workbook || !is_refused([&] { return draft.verify(); }));
}
