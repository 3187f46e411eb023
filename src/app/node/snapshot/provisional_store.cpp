// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/provisional_store.hpp"

#include "api/status/history_status.hpp"
#include "store/file_names.hpp"

namespace node {

namespace {

constexpr const char* kObsoleteFile = "snapshot.obsolete";
constexpr const char* kInvalidBlockFile = "snapshot/invalid_block.json";
constexpr std::size_t kInvalidBlockBytesMax = 1 << 20;

}  // namespace

void retire_provisional_store(disk::Disk& disk) { disk::replace_file(disk, kObsoleteFile, ""); }

void discard_damaged_snapshot(disk::Disk& disk) {
    disk::replace_file(disk, kSnapshotWantedFile, "");
    retire_provisional_store(disk);
}

void delete_obsolete_store(disk::Disk& disk) {
    if (!disk.exists(kObsoleteFile)) return;
    disk.sync_folder("");  // a killed process may not have synced the mark
    disk.remove(store::kSnapshotFolder);
    disk.sync_folder("");
    disk.remove(kObsoleteFile);
    disk.sync_folder("");
}

void write_invalid_block(disk::Disk& disk, const api::InvalidOldBlock& block) {
    disk::replace_file(disk, kInvalidBlockFile,
                       base::write_json(api::invalid_block_document(block)) + '\n');
}

std::optional<api::InvalidOldBlock> read_invalid_block(disk::Disk& disk) {
    const auto json = base::parse_json(
        disk::read_file(disk, kInvalidBlockFile, kInvalidBlockBytesMax).value_or(""));
    const auto* height = json ? json->find("height") : nullptr;
    if (height == nullptr || !height->integer()) return std::nullopt;
    api::InvalidOldBlock block;
    block.height = {*height->integer()};
    for (const auto& [name, text] :
         {std::pair{"id", &block.id}, {"rule", &block.rule}, {"text", &block.text}}) {
        const auto* member = json->find(name);
        if (member == nullptr || !member->string()) return std::nullopt;
        *text = *member->string();
    }
    return block;
}

}  // namespace node
