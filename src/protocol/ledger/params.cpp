// SPDX-License-Identifier: Apache-2.0
#include "ledger/params.hpp"

#include <fmt/format.h>

#include <array>
#include <string>
#include <string_view>

#include "base/int128.hpp"
#include "contract/parts.hpp"
#include "contract/port_handler.hpp"
#include "contract/role_limit.hpp"
#include "ledger/approvals.hpp"
#include "ledger/limits.hpp"
#include "ledger/organisations/organisation.hpp"

namespace ledger {

namespace {

/// The limits within which a network can choose a parameter.
struct Row {
    std::string_view name;
    std::int64_t Params::* member;
    std::int64_t min;
    std::int64_t max;
};

constexpr std::array kRows{
    Row{"block_bytes_max", &Params::block_bytes_max, 256 * 1024, kBlockBytesCeiling},
    Row{"block_entries_max", &Params::block_entries_max, kBlockEntriesFloor, kBlockEntriesCeiling},
    Row{"block_gas_max", &Params::block_gas_max, 1'000'000, 1'000'000'000},
    Row{"cells_max", &Params::cells_max, 100, kCellsCeiling},
    Row{"checkpoint_interval", &Params::checkpoint_interval, 1, 1'000},
    Row{"difficulty_min", &Params::difficulty_min, 1, kDifficultyMax},
    Row{"finality_timeout_blocks", &Params::finality_timeout_blocks, 100, 100'000'000},
    Row{"future_seconds_max", &Params::future_seconds_max, 1, 300},
    Row{"gap_max", &Params::gap_max, 2, 1'000},
    Row{"half_life_seconds", &Params::half_life_seconds, 10, 10'000'000},
    Row{"interval_seconds", &Params::interval_seconds, 1, 3'600},
    Row{"key_bits_max", &Params::key_bits_max, 2'048, 4'096},
    Row{"miner_spacing", &Params::miner_spacing, 1, 64},
    Row{"private_keep_seconds", &Params::private_keep_seconds, 0, 365 * 24 * 60 * 60},
    Row{"record_bytes_max", &Params::record_bytes_max, 1'024, kRecordBytesCeiling},
    Row{"segment_blocks_max", &Params::segment_blocks_max, 1, 1'000'000},
    Row{"segment_bytes_max", &Params::segment_bytes_max, 1'024, std::int64_t{1} << 32U},
    Row{"tx_gas_max", &Params::tx_gas_max, 650'000, kTxGasCeiling},
};

static_assert(sizeof(Params) == kRows.size() * sizeof(std::int64_t), "a parameter has no row");

constexpr const Row& limits_of(std::string_view name) {
    std::size_t i = 0;
    while (kRows.at(i).name != name) ++i;
    return kRows.at(i);
}

// Limits depend on each other.  The last section of SPEC.md explains these conditions.

constexpr auto kTokenBytes = static_cast<std::int64_t>(kEntryBytesMax);
constexpr auto kBlockTokenBytes = static_cast<std::int64_t>(kHeaderBytesMax);
constexpr std::int64_t kIdBytes = 46;  // of a thumbprint in a JSON list, with quotes and comma
constexpr auto bytes_of_ids(std::size_t count) {
    return kIdBytes * static_cast<std::int64_t>(count);
}

static_assert(kBlockTokenBytes + kTokenBytes + 2 <= limits_of("block_bytes_max").min,
              "the largest transaction must fit into the smallest block");
static_assert((bytes_of_ids(kWitnessesMax) + 4'096) * 4 / 3 + 1'024 <= kBlockTokenBytes,
              "block 0 must have space for all first witnesses, and 4 KiB for the rest");
static_assert(kTxGas + kTokenByteGas * kTokenBytes + 4'000 + 2 * kRegisterContractGas <=
                  limits_of("tx_gas_max").min,
              "the lowest tx_gas_max must allow the largest token, even if it proposes a function");
static_assert(limits_of("tx_gas_max").min <= limits_of("block_gas_max").min);
static_assert(kTokenBytes * 3 / 4 + bytes_of_ids(3 * kAdminsMax) + 512 <= kRecordBytesCeiling &&
                  bytes_of_ids(kMinersMax) + 512 <= kRecordBytesCeiling &&
                  bytes_of_ids(3 * kWitnessesMax) + 512 <= kRecordBytesCeiling,
              "no record of the protocol may be longer than the longest one of a contract");
static_assert(contract::kPartBytesMax + 512 <= kRecordBytesCeiling &&
                  bytes_of_ids((kAppointmentsMax * 68) + 32) + contract::kManyRoles.bytes +
                          (3 * contract::kManyRoles.count) + 1'024 <=
                      kRecordBytesCeiling,
              "a part and an organisation must fit into the longest record");
static_assert(((contract::kDescriptionPartsMax + contract::kSourcePartsMax) * 67 + 2'048) * 16 / 9 +
                      2'048 <=
                  kTokenBytes,
              "the largest token of a contract in parts must fit into a transaction");
static_assert(16 * kRecordBytesCeiling <= contract::kMadeBytesMax,
              "a contract must be able to read the longest record");
static_assert(contract::kDepthMax + 6 <= base::kJsonDepthMax,
              "receipts and API responses contain the values of contracts");
static_assert(
    2 * limits_of("future_seconds_max").max <= 600,
    "the time of a block must not suffice to avoid miner_spacing (chain::kSpacingSeconds)");
static_assert(kAbsenceSeconds < kChangeSeconds,
              "the proposer must be able to apply a change alone before it ends");
static_assert(~base::uint128{0} / static_cast<std::uint64_t>(kDifficultyMax) >
                  static_cast<std::uint64_t>(base::kJsonIntegerMax),
              "the work of a chain must fit into 128 bits");

/// Blocks become final up to four intervals late if witnesses miss a checkpoint.  With a shorter
/// timeout, the list of voters would be replaced all the time.
constexpr std::int64_t kTimeoutIntervals = 10;

}  // namespace

base::Json to_json(const Params& params) {
    auto json = base::Json::object();
    for (const Row& row : kRows) json.set(std::string{row.name}, params.*row.member);
    return json;
}

base::RuleResult<Params> params_from_json(const base::Json& json) {
    Params params;
    if (json.members() == nullptr || json.members()->size() != kRows.size())
        return base::Refusal{base::Fault::bad_genesis,
                             "params must contain every parameter and no others"};
    for (const Row& row : kRows) {
        const auto* value = json.find(row.name);
        const auto* number = value == nullptr ? nullptr : value->integer();
        if (number == nullptr || *number < row.min || *number > row.max)
            return base::Refusal{base::Fault::bad_genesis, fmt::format("{} must be from {} to {}",
                                                                       row.name, row.min, row.max)};
        params.*row.member = *number;
    }
    if (params.block_gas_max < params.tx_gas_max)
        return base::Refusal{base::Fault::bad_genesis,
                             "block_gas_max must not be below tx_gas_max"};
    if (params.finality_timeout_blocks < kTimeoutIntervals * params.checkpoint_interval)
        return base::Refusal{base::Fault::bad_genesis,
                             "finality_timeout_blocks must be at least 10 times "
                             "checkpoint_interval"};
    if (params.half_life_seconds < params.interval_seconds)
        return base::Refusal{base::Fault::bad_genesis,
                             "half_life_seconds must not be below interval_seconds"};
    if (params.key_bits_max % 1'024 != 0)
        return base::Refusal{base::Fault::bad_genesis, "key_bits_max must be 2048, 3072 or 4096"};
    return params;
}

}  // namespace ledger
