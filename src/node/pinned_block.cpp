// SPDX-License-Identifier: Apache-2.0
#include "node/pinned_block.hpp"

#include <stdexcept>

#include "base/json.hpp"

namespace node {

using base::Json;

namespace {

constexpr const char* kPinnedFile = "pinned.json";
constexpr std::size_t kPinnedBytesMax = 4'096;

std::optional<ledger::Checkpoint> parse_block(const Json& json) {
    if (!base::has_members(json, {"height", "id", "network"})) return std::nullopt;
    const auto* height = json.find("height")->integer();
    const auto* text = json.find("id")->string();
    if (height == nullptr || *height < 1 || text == nullptr) return std::nullopt;
    const auto id = base::id_from_hex<base::BlockId>(*text);
    if (!id) return std::nullopt;
    return ledger::Checkpoint{{*height}, *id};
}

}  // namespace

std::optional<ledger::Checkpoint> PinnedBlock::read() const {
    const auto text = dir_.read_file(kPinnedFile, kPinnedBytesMax);
    if (!text) return std::nullopt;
    const auto json = base::parse_json(*text);
    const auto block = json ? parse_block(*json) : std::nullopt;
    if (!block)
        throw std::runtime_error{
            "pinned.json in the data directory is damaged. Pin the block again with "
            "`jotchain chain pin HEIGHT.ID`."};
    if (*json->find("network") != Json{network_.hex()}) return std::nullopt;
    return block;
}

void PinnedBlock::write(const ledger::Checkpoint& block) const {
    dir_.write_file(
        kPinnedFile,
        base::write_json(Json::object(
            {{"height", block.height.value}, {"id", block.id.hex()}, {"network", network_.hex()}})),
        0600);
}

void PinnedBlock::set_from_link(const wire::Magnet& link) const {
    if (!link.final || link.final->height.value == 0 || read()) return;
    write({link.final->height, link.final->id});
}

}  // namespace node
