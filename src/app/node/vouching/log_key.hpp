// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "vouchers/signed_note.hpp"

namespace node {

inline constexpr const char* kLogKeyFile = "log.key";
inline constexpr const char* kDefaultOrigin = "jotchain/{key}";

/// The key with which a node signs checkpoints for outside witnesses.  Its name is their origin.
struct LogKey {
    vouchers::NoteKey key;
    std::string seed;
};

/// Replaces `{key}` by the SHA-256 hash of the public key.
std::string expand_origin(std::string origin, const vouchers::NoteKey& key);

/// Reads the file of the data directory, or creates it with this origin.  Throws
/// std::runtime_error.
LogKey open_log_key(const std::string& home, const std::string& origin = kDefaultOrigin);

}  // namespace node
