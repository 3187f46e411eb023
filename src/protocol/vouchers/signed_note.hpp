// SPDX-License-Identifier: Apache-2.0
// Checkpoints as signed notes, with Ed25519: C2SP signed-note, tlog-checkpoint and
// tlog-cosignature.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.hpp"
#include "base/id.hpp"

namespace vouchers {

/// The error is a sentence for the user.
template <class Value>
using Checked = std::expected<Value, std::string>;

inline constexpr std::size_t kNoteBytesMax = std::size_t{16} * 1024;
/// The end of the year 9999.  A later time of a voucher is refused.
inline constexpr std::int64_t kSecondsMax = 253'402'300'799;

/// Reads a decimal number of up to 15 digits, without a sign or leading zeros.
std::optional<std::int64_t> parse_size(std::string_view text);
std::vector<std::string> split_at(std::string_view text, char separator);

/// A name has 1 to 255 characters of visible ASCII, and no `+`.
bool is_key_name(std::string_view name);

struct NoteKey {
    enum class Kind : char { log = 1, witness = 4 };
    std::string name;
    Kind kind = Kind::log;
    std::string bytes;  // 32

    /// Reads NAME+ID+KEY, which C2SP calls a vkey.
    static std::optional<NoteKey> parse(std::string_view text, Kind kind);
    /// Returns true for an intact vkey of a type that `parse` does not know.
    static bool has_other_type(std::string_view text);
    [[nodiscard]] std::string text() const;
    [[nodiscard]] std::string id() const;  // 4 bytes
    bool operator==(const NoteKey&) const = default;
};

/// The size and the root of the tree of block ids.
struct Note {
    struct Signature {
        std::string name;
        std::string bytes;  // begin with the id of the key
    };
    std::string origin;
    std::int64_t size = 0;
    base::Hash root{};
    std::vector<std::string> extensions = {};
    std::vector<Signature> signatures = {};

    /// Also accepts a note without signatures.  Verifies none.
    static std::optional<Note> parse(std::string_view text);
    /// What is signed.
    [[nodiscard]] std::string body() const;
    [[nodiscard]] std::string text() const;
};

/// Returns nullopt if the key has not signed, and an error if its signature is wrong.  The time is
/// that of a witness, or 0 for a log, whose name must be the origin.
Checked<std::optional<base::Time>> find_signature(const Note& note, const NoteKey& key);

/// Requires: the seed has 32 bytes.
NoteKey public_key_of(std::string name, NoteKey::Kind kind, std::string_view seed);
/// Adds a signature.  Only that of a witness has the time.
void sign_note(Note& note, const NoteKey& key, std::string_view seed, base::Time time = {});

}  // namespace vouchers
