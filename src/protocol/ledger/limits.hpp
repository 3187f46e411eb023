// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>

#include "jose/jws.hpp"

namespace ledger {

// Limits of the protocol, version 1.  A network can choose lower limits with its parameters
// (Params).
inline constexpr std::size_t kEntryBytesMax = jose::kTokenBytesMax;
inline constexpr std::size_t kHeaderBytesMax = 16 * 1024;  // of a block token
inline constexpr std::int64_t kBlockBytesCeiling = 16 * 1024 * 1024;
inline constexpr std::int64_t kBlockEntriesCeiling = 16'384;
/// The lowest `block_entries_max`.  Miners put votes first, so with a lower one, the votes of all
/// witnesses could fill every block.
inline constexpr std::int64_t kBlockEntriesFloor = 256;
inline constexpr std::int64_t kCellsCeiling = 65'536;
inline constexpr std::int64_t kTxGasCeiling = 20'000'000;
inline constexpr std::int64_t kRecordBytesCeiling =
    64 * 1024;                                                // so that every record can be proven
inline constexpr std::size_t kActionsMax = 64;                // of a transaction
inline constexpr std::int64_t kTxLifetimeMax = 24 * 60 * 60;  // seconds
inline constexpr std::int64_t kRegistrationLifetimeMax = 90 * 24 * 60 * 60;  // seconds
inline constexpr std::int64_t kDifficultyMax = (std::int64_t{1} << 53) - 1;
// Numbers of wallets that can have a role.
inline constexpr std::size_t kAdminsMax = 64;
inline constexpr std::size_t kMinersMax = 256;
inline constexpr std::size_t kWitnessesMax = 64;
// Blocks from `set_params` to the new parameters.
inline constexpr std::int64_t kNoticeBlocks = 64;
inline constexpr std::int64_t kNoticeBlocksMax = 10'000'000;

// Gas that is charged before a transaction runs.  Actions of the protocol have their own prices,
// see the table in actions.cpp.
inline constexpr std::int64_t kTxGas = 100;
inline constexpr std::int64_t kTokenByteGas = 8;  // every node stores and sends the token
inline constexpr std::int64_t kRegisterFunctionGas = 40'000;
inline constexpr std::int64_t kRegisterContractGas = 60'000;

static_assert(kHeaderBytesMax <= jose::kTokenBytesMax, "a block token is a token");

}  // namespace ledger
