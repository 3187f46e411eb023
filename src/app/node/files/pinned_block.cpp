// SPDX-License-Identifier: Apache-2.0
#include "node/files/pinned_block.hpp"

#include <algorithm>
#include <span>
#include <sstream>
#include <stdexcept>

#include "store/checked_json.hpp"

namespace node {

using base::Json;

namespace {

constexpr const char* kPinnedFile = "pinned.json";
constexpr const char* kPinnedCopy = "pinned.copy.json";
constexpr const char* kPinnedFork = "pinned.fork.json";
constexpr const char* kPinnedEarlier = "pinned.earlier.txt";
constexpr const char* kPinnedMark = "pinned.new";
constexpr std::size_t kPinnedBytesMax = 4'096;
constexpr std::size_t kEarlierPinsMax = 256;

std::optional<ledger::Checkpoint> parse_block(const Json& json) {
    if (!base::has_members(json, {"height", "id", "network"})) return std::nullopt;
    const auto* height = json.find("height")->integer();
    const auto* text = json.find("id")->string();
    if (height == nullptr || *height < 1 || text == nullptr) return std::nullopt;
    const auto id = base::id_from_hex<base::BlockId>(*text);
    if (!id) return std::nullopt;
    return ledger::Checkpoint{{*height}, *id};
}

bool is_intact_pin(std::string_view text) {
    const auto json = store::parse_checked_json(text);
    return json && parse_block(*json);
}

}  // namespace

bool PinnedBlock::repair() const {
    const auto text = dir_.read_file(kPinnedFile, kPinnedBytesMax);
    if (!text || is_intact_pin(*text)) return false;
    const auto copy = dir_.read_file(kPinnedCopy, kPinnedBytesMax);
    if (!copy || !is_intact_pin(*copy)) return false;
    dir_.write_file(kPinnedFile, *copy, 0600);
    return true;
}

std::optional<ledger::Checkpoint> PinnedBlock::read() const {
    const auto text = dir_.read_file(kPinnedFile, kPinnedBytesMax);
    if (!text) return std::nullopt;
    const auto json = store::parse_checked_json(*text);
    const auto block = json ? parse_block(*json) : std::nullopt;
    if (!block)
        throw std::runtime_error{
            "pinned.json in the data directory is damaged. Pin the block again with "
            "`jotchain chain pin HEIGHT.ID`. `jotchain chain` shows a final block on a node that "
            "you trust."};
    if (*json->find("network") != Json{network_.hex()}) return std::nullopt;
    return block;
}

std::string PinnedBlock::text_of(const ledger::Checkpoint& block) const {
    return store::write_checked_json(Json::object(
        {{"height", block.height.value}, {"id", block.id.hex()}, {"network", network_.hex()}}));
}

std::optional<ledger::Checkpoint> PinnedBlock::block_in(std::string_view text) const {
    const auto json = store::parse_checked_json(text);
    const auto block = json ? parse_block(*json) : std::nullopt;
    return block && *json->find("network") == Json{network_.hex()} ? block : std::nullopt;
}

std::optional<ledger::Checkpoint> PinnedBlock::read_if_intact(const char* file) const {
    return block_in(dir_.read_file(file, kPinnedBytesMax).value_or(""));
}

std::vector<ledger::Checkpoint> PinnedBlock::read_earlier() const {
    std::vector<ledger::Checkpoint> blocks;
    std::istringstream lines{
        dir_.read_file(kPinnedEarlier, kEarlierPinsMax * kPinnedBytesMax).value_or("")};
    for (std::string line; std::getline(lines, line);)
        if (const auto block = block_in(line)) blocks.push_back(*block);
    return blocks;
}

void PinnedBlock::write_earlier(const std::vector<ledger::Checkpoint>& blocks) const {
    if (blocks.empty()) return dir_.remove_file(kPinnedEarlier);
    std::string text;
    for (const auto& block : std::span{blocks}.last(std::min(blocks.size(), kEarlierPinsMax)))
        text += text_of(block) + '\n';
    dir_.write_file(kPinnedEarlier, text, 0600);
}

void PinnedBlock::change(const ledger::Checkpoint& block) const {
    if (const auto old = read_if_intact(kPinnedFile); old && !is_new()) {
        auto earlier = read_earlier();
        if (const auto fork = read_fork()) earlier.push_back(*fork);
        earlier.push_back(*old);
        write_earlier(earlier);
    }
    dir_.write_file(kPinnedMark, "", 0600);
    write(block);
}

bool PinnedBlock::is_new() const {
    return dir_.read_file(kPinnedMark, kPinnedBytesMax).has_value();
}

void PinnedBlock::end_change() const { dir_.remove_file(kPinnedMark); }

std::optional<ledger::Checkpoint> PinnedBlock::read_fork() const {
    return read() ? read_if_intact(kPinnedFork) : std::nullopt;
}

void PinnedBlock::write_fork(const ledger::Checkpoint& block) const {
    auto earlier = read_earlier();
    if (const auto fork = read_fork()) earlier.push_back(*fork);
    std::erase_if(earlier, [&](const auto& other) { return other.height >= block.height; });
    write_earlier(earlier);
    dir_.write_file(kPinnedFork, text_of(block), 0600);
}

std::optional<ledger::Checkpoint> PinnedBlock::read_for_store() const {
    if (is_new()) return std::nullopt;
    const auto fork = read_fork();
    return fork ? fork : read();
}

void PinnedBlock::write(const ledger::Checkpoint& block) const {
    const auto text = text_of(block);
    dir_.remove_file(kPinnedFork);
    // The copy is first, so that a repair after a crash cannot bring back an older block.
    dir_.write_file(kPinnedCopy, text, 0600);
    dir_.write_file(kPinnedFile, text, 0600);
}

void PinnedBlock::set_from_link(const wire::Magnet& link) const {
    if (!link.final || link.final->height.value == 0 || read()) return;
    write({link.final->height, link.final->id});
}

}  // namespace node
