// SPDX-License-Identifier: Apache-2.0
#include "store/restore_mark.hpp"

#include "store/checked_json.hpp"

namespace store {

std::optional<engine::VoteMemory> read_restore_mark(const DataDir& dir) {
    constexpr std::size_t kMarkBytesMax = 4'096;
    const auto text = dir.read_file(kRestoreMarkFile, kMarkBytesMax);
    if (!text) return std::nullopt;
    const auto json = parse_checked_json(*text);
    if (!json || !base::has_members(*json, {"source", "target"})) return engine::VoteMemory{};
    const auto* source = json->find("source")->integer();
    const auto* target = json->find("target")->integer();
    if (source == nullptr || target == nullptr) return engine::VoteMemory{};
    return engine::VoteMemory{{*source}, {*target}};
}

void write_restore_mark(const DataDir& dir, const engine::VoteMemory& found) {
    const auto json =
        base::Json::object({{"source", found.source.value}, {"target", found.target.value}});
    dir.write_file(kRestoreMarkFile, write_checked_json(json), 0600);
}

}  // namespace store
