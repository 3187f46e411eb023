// SPDX-License-Identifier: Apache-2.0
// The names of the files of a generation, and the structures in the small ones.  They are stored as
// in memory.  Only this program reads them, and it makes them again if `kMagic` differs.
#pragma once
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "chain_store/base_schedule.hpp"
#include "ledger/checked_bytes.hpp"

namespace chain_store {

inline std::string base_file_name(base::Height base) {
    return "base-" + std::to_string(base.value);
}
inline std::string state_log_name(base::Height base) { return "log-" + std::to_string(base.value); }
inline std::string step_index_name(base::Height base) { return state_log_name(base) + ".index"; }

struct BaseDescription {
    base::Height height;
    base::BlockId block;
    ledger::FileEnd end;
};

/// The file that names the current generation.
struct CurrentGeneration {
    static constexpr const char* kName = "current";
    static constexpr std::array<char, 16> kMagic{"jotchain log 1"};

    BaseDescription present;
    BaseDescription previous = {};  // its height is 0 if there is none; the file may be deleted
    std::array<char, 16> magic = kMagic;
};

/// The index of a log has one entry for the base, and one for each later block.
struct StepEntry {
    base::Height height;
    base::BlockId block;
    BaseSchedule schedule;
    ledger::FileEnd log_end = {};
};

/// The size of a structure together with its checksum.
template <class Value>
inline constexpr std::size_t kSummedBytes = sizeof(Value) + sizeof(ledger::Checksum);

std::string write_summed(const auto& value) {
    const auto bytes = ledger::stored_bytes(value);
    return std::string{bytes}.append(ledger::stored_bytes(ledger::checksum_of(bytes)));
}

/// Returns nullopt if `write_summed` has not returned these bytes.
template <class Value>
std::optional<Value> read_summed(std::string_view bytes) {
    if (bytes.size() != kSummedBytes<Value>) return std::nullopt;
    const auto value = ledger::stored_value<Value>(bytes);
    return write_summed(value) == bytes ? std::optional{value} : std::nullopt;
}

}  // namespace chain_store
