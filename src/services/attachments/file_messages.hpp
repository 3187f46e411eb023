// SPDX-License-Identifier: Apache-2.0
// What members tell each other about files (SPEC, section 13).
#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"

namespace attachments {

inline constexpr const char* kFileService = "files";
inline constexpr std::size_t kStoreIdBytes = 16;
inline constexpr std::size_t kStatementsMax = 1'024;  // in one message

enum class Verb : char {
    ask = '?',
    keeps = 'K',   // permanently
    caches = 'C',  // it has the file, but may delete it
    lacks = 'N',
    load = 'L',  // the sender wants to download the file
    seeds = 'S',
};

struct Statement {
    Verb verb = Verb::ask;  // a later version can send others
    base::TorrentId file;
    bool operator==(const Statement&) const = default;
};

struct FileMessage {
    /// Changes when earlier statements of the sender no longer hold, such as after a lost disk.
    std::string store;
    std::vector<Statement> statements;
};

/// Requires: the id has kStoreIdBytes, and there are at most kStatementsMax.
std::string encode_file_message(std::string_view store, std::span<const Statement> statements);
std::optional<FileMessage> decode_file_message(std::string_view bytes);

}  // namespace attachments
