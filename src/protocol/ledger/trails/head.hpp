// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/json.hpp"
#include "contract/contract.hpp"

namespace ledger {

/// The number of entries of a trail, and its last link (SPEC 4, Heads).
struct TrailHead {
    std::int64_t count = 0;
    base::Hash link{};

    /// The head of a trail without entries.
    static TrailHead start(std::string_view name);
    /// Accepts any JSON.
    static std::optional<TrailHead> from_json(const base::Json& json);
    /// Adds an entry, given the hashes of its two texts.
    void add(const base::Hash& label, const base::Hash& body);
    [[nodiscard]] base::Json to_json() const;
    bool operator==(const TrailHead&) const = default;
};

/// By the names of the trails.
using TrailHeads = std::map<std::string, TrailHead, std::less<>>;

/// The record finality/trail.NAME.
contract::RecordKey trail_key(std::string_view name);
TrailHead read_trail_head(const contract::RecordView& state, std::string_view name);

/// The record finality/trails: the block whose records are the seeds.
struct TrailsBeginning {
    base::Height height;
    base::Time time;
};
contract::RecordKey trails_beginning_key();
/// Returns nullopt before the first block that has trails.
std::optional<TrailsBeginning> read_trails_beginning(const contract::RecordView& state);

}  // namespace ledger
