// SPDX-License-Identifier: Apache-2.0
// The messages `get_key` and `key`.  The swarm handles them itself, so the engine never sees them.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"

namespace swarm {

/// What a member needs to download and decrypt a file.
struct FileKey {
    base::Hash key{};
    base::TorrentId torrent;  // of the encrypted file
    std::int64_t bytes = 0;
    bool operator==(const FileKey&) const = default;
};

struct KeyMessage {
    base::TorrentId file;        // of the plain text
    std::optional<FileKey> key;  // nullopt: the sender asks for it
};

std::string encode_key_message(const KeyMessage& message);
/// Returns nullopt for all other messages, and is fast for them.
std::optional<KeyMessage> decode_key_message(std::string_view bytes);

}  // namespace swarm
