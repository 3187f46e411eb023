// SPDX-License-Identifier: Apache-2.0
#include "inbox/closed_entries.hpp"

#include <algorithm>
#include <cstddef>
#include <ranges>
#include <sstream>
#include <utility>

#include "base/loose_json.hpp"
#include "os/whole_file.hpp"

namespace inbox {

namespace loose = base::loose;
using base::Json;

namespace {

// These two count for each of the 32 files.  So a flood displaces no accepted entry.
constexpr std::size_t kAcceptedLinesMax = 5'000;
constexpr std::size_t kOtherLinesMax = 500;
constexpr std::size_t kClosedFileBytesMax = 16 << 20;

std::string locate_closed(const std::string& home, const std::string& number) {
    return home + "/inbox." + number.substr(0, 1) + ".closed";
}

/// The oldest comes first.  A damaged line is left out.
Json::Array read_closed(const std::string& path) {
    std::istringstream lines{os::read_file(path, kClosedFileBytesMax).value_or("")};
    Json::Array items;
    for (std::string line; std::getline(lines, line);)
        if (auto item = base::parse_json(line)) items.push_back(std::move(*item));
    return items;
}

const char* name_outcome(Closing::Outcome outcome) {
    switch (outcome) {
        case Closing::Outcome::accepted: return "accepted";
        case Closing::Outcome::rejected: return "rejected";
        case Closing::Outcome::expired: return "expired";
    }
    std::unreachable();
}

Json describe_closed(const Entry& entry, const Closing& closing) {
    Json::Array records;
    for (const auto* collection : {&entry.sent.collection, &entry.sent.linked_collection}) {
        const auto found =
            std::ranges::find(closing.written, *collection, &ledger::RecordKey::collection);
        if (found == closing.written.end()) continue;
        auto record = Json::object({{"collection", found->collection}, {"key", found->key}});
        if (!std::ranges::contains(records, record)) records.push_back(std::move(record));
    }
    return Json::object({{"collection", entry.sent.collection},
                         {"decided", closing.time.seconds},
                         {"form", entry.sent.form},
                         {"number", entry.number},
                         {"outcome", name_outcome(closing.outcome)},
                         {"received", entry.received.seconds},
                         {"records", std::move(records)}});
}

}  // namespace

void note_closed(const std::string& home, const Entries& entries, const Closing& closing) {
    if (entries.empty()) return;
    const auto path = locate_closed(home, entries.front()->number);
    auto items = read_closed(path);
    for (const auto& entry : entries) items.push_back(describe_closed(*entry, closing));
    std::size_t accepted = 0;
    std::size_t others = 0;
    std::vector<std::string> kept;
    for (const Json& item : items | std::views::reverse)
        if (loose::text_or_empty(item, "outcome") == name_outcome(Closing::Outcome::accepted)
                ? ++accepted <= kAcceptedLinesMax
                : ++others <= kOtherLinesMax)
            kept.push_back(base::write_json(item));
    std::string text;
    for (const auto& line : kept | std::views::reverse) text.append(line).push_back('\n');
    os::write_file(path, text, 0600);
}

std::optional<Json> find_closed(const std::string& home, const std::string& number) {
    // After a restore, an entry can be closed a second time.
    std::optional<Json> latest;
    for (auto& item : read_closed(locate_closed(home, number)))
        if (loose::text_or_empty(item, "number") == number) latest = std::move(item);
    return latest;
}

}  // namespace inbox
