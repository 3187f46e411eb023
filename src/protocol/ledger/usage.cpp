// SPDX-License-Identifier: Apache-2.0
#include "ledger/usage.hpp"

#include "ledger/limits.hpp"

namespace ledger {

namespace {

RecordKey usage_key() { return {"finality", "usage"}; }

}  // namespace

void Usage::add_transaction(std::size_t token_bytes, std::int64_t used_gas) {
    bytes += static_cast<std::int64_t>(token_bytes) + 1;  // with the end of its line
    ++entries;
    gas += used_gas;
}

bool Usage::exceeds(const Params& params) const {
    return bytes > params.block_bytes_max || entries > params.block_entries_max ||
           gas > params.block_gas_max;
}

bool Usage::has_room(const Params& params) const {
    auto with_largest = *this;
    with_largest.add_transaction(kEntryBytesMax, params.tx_gas_max);
    return !with_largest.exceeds(params);
}

Usage read_usage(const contract::RecordView& state, base::Time iat) {
    const auto text = state.get(usage_key());
    if (!text) return {iat};
    const auto record = *base::parse_json(*text);
    const auto number = [&](const char* name) { return *record.find(name)->integer(); };
    if (number("iat") != iat.seconds) return {iat};
    return {iat, number("bytes"), number("entries"), number("gas")};
}

void write_usage(Overlay& changes, const Usage& usage) {
    changes.put(usage_key(), base::Json::object({{"bytes", usage.bytes},
                                                 {"entries", usage.entries},
                                                 {"gas", usage.gas},
                                                 {"iat", usage.iat.seconds}}));
}

}  // namespace ledger
