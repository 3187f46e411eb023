// SPDX-License-Identifier: Apache-2.0
// ledger/base_checker: a base file is accepted only if the writer makes the same bytes.  The input
// serves as a list of changes to a genuine file, and as a file whose roots the attacker has chosen.
#include <algorithm>
#include <string>
#include <vector>

#include "fuzz.hpp"
#include "ledger/base_checker.hpp"
#include "ledger/base_writer.hpp"

namespace {

struct Edit {
    std::uint8_t kind;
    std::uint8_t value;
    std::uint16_t from_end;
    std::uint16_t source;
};

ledger::BaseFooter footer_of(std::string_view file) {
    if (file.size() < sizeof(ledger::BaseFooter)) return {};
    file.remove_prefix(file.size() - sizeof(ledger::BaseFooter));
    return ledger::stored_value<ledger::BaseFooter>(file);
}

/// Passes the file in three parts.  Each is a copy, so that a read outside it is found.
bool is_accepted(std::string_view file, const ledger::BaseFooter& trusted, std::size_t split) {
    using enum ledger::BaseChecker::Verdict;
    ledger::BaseChecker checker{
        {trusted.height, trusted.block, trusted.trees[0].hash, trusted.trees[1].hash}, file.size()};
    auto verdict = incomplete;
    split %= file.size() + 1;
    for (const auto offset : {split, split / 2, std::size_t{0}}) {
        const std::vector<char> arrived(file.begin() + offset, file.end());
        verdict = checker.check({arrived.data(), arrived.size()});
    }
    CHECK(verdict != incomplete);
    return verdict == accepted;
}

std::string make_genuine_file() {
    ledger::RecordDiff diff;
    for (std::size_t i = 0; i < 80; ++i)
        diff[{i % 4 == 0 ? "seqs" : "notes", std::to_string(i)}] = std::string(3 * i, '1');
    return ledger::write_base(ledger::State{}.with(diff), {8}, {});
}

void apply_edit(const Edit& edit, std::string& file) {
    const auto at = file.size() - 1 - (edit.from_end % file.size());
    const auto copied = file.substr(edit.source % file.size(), edit.value);
    if (edit.kind % 4 == 0) file[at] = static_cast<char>(edit.value);
    if (edit.kind % 4 == 1) file.replace(at, copied.size(), copied);
    if (edit.kind % 4 == 2) file.insert(at, copied);
    if (edit.kind % 4 == 3) file.erase(at, edit.value);
}

}  // namespace

FUZZ(input) {
    const auto split = ledger::checksum_of(input);
    if (const auto footer = footer_of(input); is_accepted(input, footer, split)) {
        const auto state = ledger::state_of_base(input, nullptr);
        CHECK(ledger::write_base(state, footer.height, footer.block) == input);
    }
    static const auto genuine = make_genuine_file();
    auto file = genuine;
    for (auto edits = input.substr(0, 8 * sizeof(Edit)); edits.size() >= sizeof(Edit);
         edits.remove_prefix(sizeof(Edit)))
        apply_edit(ledger::stored_value<Edit>(edits), file);
    CHECK(is_accepted(file, footer_of(genuine), split) == (file == genuine));
}
