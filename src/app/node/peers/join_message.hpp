// SPDX-License-Identifier: Apache-2.0
// The message `join`, with which a node gives its wallet token to the nodes of a closed network.
// They treat it like POST /v1/join-requests, whose address a magnet link does not contain.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/bencode.hpp"

namespace node {

inline std::string encode_join_message(std::string_view token) {
    return base::write_bencode(base::Bencode::Dict{{"join", token}, {"t", "join"}});
}

/// Returns the token, or nullopt for any other message.
inline std::optional<std::string> decode_join_message(std::string_view bytes) {
    constexpr std::size_t kBytesMax = 4'200;
    if (bytes.size() > kBytesMax || !bytes.starts_with("d4:join")) return std::nullopt;
    const auto value = base::parse_bencode(bytes).value_or(base::Bencode{});
    const auto* token = value.find("join");
    if (!token || !token->bytes() || encode_join_message(*token->bytes()) != bytes)
        return std::nullopt;
    return *token->bytes();
}

}  // namespace node
