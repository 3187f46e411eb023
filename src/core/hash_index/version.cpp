// SPDX-License-Identifier: Apache-2.0
#include "hash_index/version.hpp"

#include <ranges>
#include <utility>

namespace hash_index {

std::string_view Version::find(const base::Hash& key) const {
    if (const auto* value = unsaved.find(key)) return *value;
    for (const auto& run : std::views::reverse(*runs))
        if (const auto entry = run->find(key)) return entry->value;
    return {};
}

Version Version::narrowed_to(const base::Hash& key) const {
    Runs candidates;
    for (const auto& run : *runs)
        if (run->may_have(key)) candidates.push_back(run);
    return {unsaved, std::make_shared<const Runs>(std::move(candidates))};
}

Cursor::Cursor(Version version, const base::Hash& from)
    : version_{std::move(version)}, unsaved_{version_.unsaved.lower_bound(from)} {
    for (const auto& run : *version_.runs) {
        positions_.push_back({run->lower_bound(from), std::nullopt});
        advance(positions_.size() - 1);
    }
}

void Cursor::advance(std::size_t run) {
    auto& [next, entry] = positions_[run];
    const auto& file = *(*version_.runs)[run];
    entry = next < file.size() ? std::optional{file.at(next++)} : std::nullopt;
}

std::optional<Entry> Cursor::next() {
    std::optional<Entry> first;
    for (const auto& [next, entry] : positions_)
        if (entry && (!first || entry->key <= first->key)) first = entry;
    if (unsaved_ != nullptr && (!first || unsaved_->first <= first->key)) {
        first = Entry{unsaved_->first, unsaved_->second};
        unsaved_ = version_.unsaved.upper_bound(first->key);
    }
    for (std::size_t run = 0; first && run < positions_.size(); ++run)
        if (const auto& entry = positions_[run].entry; entry && entry->key == first->key)
            advance(run);
    return first;
}

}  // namespace hash_index
