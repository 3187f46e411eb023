// SPDX-License-Identifier: Apache-2.0
// The parts of a contract (SPEC, section 5, "Contracts in parts").
//
// A part is named by its hash.  The contract token names the description parts, and each of them
// names its functions.  So the token fixes every byte, and a version needs only its changed parts.
#pragma once
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "base/json.hpp"

namespace contract {

inline constexpr std::int64_t kPartsVersion = 4;  // of the protocol

inline constexpr std::size_t kPartBytesMax = 48 * 1024;
// These limits are for one contract.
inline constexpr std::size_t kDescriptionPartsMax = 256;
inline constexpr std::size_t kSourcePartsMax = 128;
inline constexpr std::size_t kPartedCollectionsMax = 256;
inline constexpr std::size_t kPartedFunctionsMax = 1'024;
inline constexpr std::size_t kPartedSourceBytesMax = 1 << 20;
inline constexpr std::size_t kPartedDescriptionBytesMax = 4 << 20;
/// Of the uploads that one registration takes.
inline constexpr std::size_t kTakenBytesMax = 16 << 20;

enum class PartKind : std::uint8_t { source, function, description };

PartKind classify_part(const base::Json& part);
/// Returns the id of a part, in hex.
std::string identify_part(const base::Json& part);

/// Returns true for the token or the head of a contract in parts.
inline bool has_parts(const base::Json& contract) { return contract.find("parts") != nullptr; }

/// Adds `collections`, `description`, `functions` and `powerful_roles` to a token or a head, which
/// then has the shape of the record of a whole contract.  `parts` are its description parts.
base::Json join_parts(base::Json head, std::span<const base::Json> parts);

}  // namespace contract
