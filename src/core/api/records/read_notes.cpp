// SPDX-License-Identifier: Apache-2.0
#include "api/records/read_notes.hpp"

#include <cstddef>
#include <utility>

namespace api {

namespace {

/// Returns the content of the JSON string that begins at `quote`, with its escapes.
std::string_view read_raw_string(std::string_view text, std::size_t quote) {
    auto end = text.find('"', quote + 1);
    while (end != std::string_view::npos && text[end - 1] == '\\' &&
           (end - text.find_last_not_of('\\', end - 1)) % 2 == 0)
        end = text.find('"', end + 1);
    return text.substr(quote + 1, end - quote - 1);
}

}  // namespace

void ReadNotes::add(Subject subject, std::string key) {
    keys_[std::move(subject)].push_back(omits_keys_ ? "" : std::move(key));
}

void ReadNotes::add_all(const ReadNotes& part) {
    for (const auto& [subject, keys] : part.keys_) {
        auto& all = keys_[subject];
        all.insert(all.end(), keys.begin(), keys.end());
    }
    files_.insert(part.files_.begin(), part.files_.end());
}

// A list calls this for each row, so it does not parse the record.
void ReadNotes::add_record(const ledger::RecordKey& record, std::string_view text,
                           const IsShown& is_shown) {
    constexpr std::size_t kUsualColumns = 16;
    std::vector<std::string> columns;
    columns.reserve(kUsualColumns);
    std::string_view column = "value";  // of a record that is no object
    std::string_view name;              // of the innermost member
    std::string_view root;              // of the file whose secret follows
    int depth = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char next = text[at];
        if (next == '{' || next == '[') ++depth;
        if (next == '}' || next == ']') --depth;
        if (next == '}') root = {};
        if (next != '"') continue;
        const auto string = read_raw_string(text, at);
        at += string.size() + 1;
        if (at + 1 < text.size() && text[at + 1] == ':') {
            name = string;
            if (depth == 1) column = name;
        } else if (name == "@file") {
            root = string;
        } else if (name == "..." && is_shown(string)) {
            if (columns.empty() || columns.back() != column) columns.emplace_back(column);
            if (!root.empty()) files_[std::string{root}] = {record, columns.back()};
        }
    }
    if (!columns.empty()) add({record.collection, std::move(columns)}, record.key);
}

}  // namespace api
