// SPDX-License-Identifier: Apache-2.0
// The uploads of a whole contract that wait for its registration.  A contract does not fit into one
// transaction, so an admin uploads its functions and its source first.  An upload has no effect on
// any call.  Each admin has his own uploads, and cannot displace those of another.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "ledger/actions.hpp"

namespace ledger {

inline constexpr std::size_t kUploadsMax = 160;  // of an admin: two contracts of the largest size
/// It is longer than the life of a change, so a proposal can be approved until its end.
inline constexpr std::int64_t kUploadSeconds = std::int64_t{150} * 24 * 60 * 60;
/// Clients upload an older part again, because it could expire while a change is open.
inline constexpr std::int64_t kReusedUploadSeconds = std::int64_t{15} * 24 * 60 * 60;

/// `contract.upload` {token} or {source}.  It passes {part} on to part_uploads.hpp.
ProtocolAction::Apply upload_part;

/// Deletes an upload of this admin, and returns its record.  Returns nullopt if there is none, or
/// if it has expired.
std::optional<base::Json> take_upload(const base::WalletId& admin, const std::string& id,
                                      base::Time now, Overlay& changes);

}  // namespace ledger
