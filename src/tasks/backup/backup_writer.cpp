// SPDX-License-Identifier: Apache-2.0
// A backup does not stop the node and does not talk to it.  It is consistent because of the order
// in which it reads, and because an open file stays readable when the node replaces it.
//
// - The node drops blocks from `blocks.log` only after their segment is in `segments/`, where it
//   never changes.  So the backup opens the log first, and lists the segments afterwards.
// - A node that has started from a snapshot moves its blocks to the ordinary store, and then
//   deletes `snapshot/`.  So the backup opens the log in this folder before the ordinary one.
// - The node appends a changed private value before it overwrites the old line.  So the backup
//   reads `private.log` up to its latest end, and leaves out lines that were being overwritten.
// - parts/erasable_data.hpp explains when the backup chooses its last block.
// - The files that increments replace come first.  So an increment with a later time never has an
//   older version of one.
// - Key files change together, under a lock on the directory.  The backup takes this lock.
// - The manifest is written last, so an interrupted backup cannot be restored by mistake.
#include "backup/backup_writer.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "attachments/file_folder.hpp"
#include "backup/output_folder.hpp"
#include "backup/parts/erasable_data.hpp"
#include "base/blocks_file.hpp"
#include "chain/block.hpp"
#include "chain/merkle.hpp"
#include "chain_store/block_records.hpp"
#include "client/clock.hpp"
#include "os/file.hpp"
#include "store/config_location.hpp"
#include "store/file_names.hpp"
#include "store/system_disk.hpp"

namespace backup {

using namespace client;

namespace {

struct OpenLog {
    std::string name;
    std::unique_ptr<disk::File> file;  // null if it does not exist
    std::uint64_t size = 0;
};

/// The blocks that the node had at one moment.
struct ChosenBlocks {
    OpenLog provisional;
    OpenLog ordinary;
    std::int64_t segments = 0;
};

class BackupWriter {
  public:
    BackupWriter(const std::string& home, Output& output)
        : home_{home},
          checked_{output.folder().empty() ? home : output.folder()},
          disk_{home},
          output_{output} {}

    BackupResult write(const Contents& contents) {
        const WholeFiles whole{home_, contents.has_machine_config};
        const auto is_small = [](const auto& entry) {
            return entry.row->is_replaced_by_increments();
        };
        position_.stamps = whole.stamp();
        whole.copy(is_small, output_, manifest_);
        position_.time = manifest_.created = now();
        const auto blocks = copy_values_and_files(contents.has_files);
        if (contents.has_files) note_damaged_attached_files();
        position_.attempts = copy_attempt_lines(home_, {}, output_, manifest_);
        copy_blocks(blocks, contents.has_segments);
        position_.reads = copy_read_lines(home_, {}, output_, manifest_);
        // The keys follow the values, because private.jwe is older than the first value.
        whole.copy(std::not_fn(is_small), output_, manifest_);
        output_.write_lists(manifest_);
        return {manifest_, damaged_, position_};
    }

  private:
    void add(BackupFile file) { manifest_.files.push_back(std::move(file)); }

    void note_block(const chain::BlockToken& token) {
        if (token.header.height < manifest_.height) return;
        position_.height = manifest_.height = token.header.height;
        position_.block = token.id;
    }

    OpenLog open_block_log(const std::string& name) {
        OpenLog log{name, disk_.open(name)};
        if (log.file) log.size = log.file->size();
        return log;
    }

    ChosenBlocks choose_blocks() {
        ChosenBlocks blocks{open_block_log(disk::join(store::kSnapshotFolder, "blocks.log")),
                            open_block_log("blocks.log")};
        for (const auto& name : disk_.list("segments"))
            if (const auto number = base::segment_number(name))
                blocks.segments = std::max(blocks.segments, *number + 1);
        return blocks;
    }

    void copy_blocks(const ChosenBlocks& blocks, bool with_segments) {
        const auto damaged_before = damaged_.size();
        copy_segments(blocks.segments, with_segments);
        position_.final = position_.height;
        if (blocks.ordinary.file || blocks.provisional.file)
            add(output_.write("blocks.log", [&](const Sink& to) {
                copy_block_records(blocks.ordinary, to);
                copy_block_records(blocks.provisional, to);
            }));
        if (blocks.provisional.file || damaged_.size() > damaged_before)
            manifest_.has_all_blocks = false;
    }

    void copy_segments(std::int64_t count, bool with_segments) {
        if (!with_segments) {
            manifest_.has_all_blocks = count == 0;
            return;
        }
        for (std::int64_t number = 0; number < count; ++number) {
            const auto name = "segments/" + base::segment_name(number);
            bool is_intact = false;
            if (const auto file = open_home_file(home_, name); file.is_open()) {
                add(output_.copy(name, file));
                read_mapped(checked_, name,
                            [&](std::string_view text) { is_intact = check_segment(text); });
            }
            if (!is_intact) damaged_.push_back(name);
        }
    }

    /// A checksum of the copy would hide damage that the original already had.
    bool check_segment(std::string_view text) {
        std::optional<base::BlockId> parent;
        do {
            const auto block = chain::read_next_block(text);
            if (!block) return false;
            const auto& header = block->token.header;
            if ((parent && header.prev != *parent) ||
                header.entries_root != chain::merkle_root(block->entries))
                return false;
            parent = block->token.id;
            note_block(block->token);
        } while (!text.empty());
        return true;
    }

    /// Copies the intact records.  Leaves out the offset of the log, which only `state/` needs.
    void copy_block_records(const OpenLog& log, const Sink& to) {
        if (!log.file) return;
        constexpr std::size_t kHeaderBytesMax = 128;
        const auto start = log.file->read_at(0, kHeaderBytesMax);
        const auto begin = start.starts_with("# offset ") ? start.find('\n') + 1 : 0;
        chain_store::BlockRecords records{*log.file, begin, log.size};
        while (const auto lines = records.next()) {
            to(chain_store::make_record_frame(*lines) + *lines);
            const auto first_line = std::string_view{*lines}.substr(0, lines->find('\n'));
            if (const auto token = chain::parse_block_token(first_line)) note_block(*token);
        }
        if (records.skipped_bytes() > 0 || !records.is_rest_unfinished())
            damaged_.push_back(log.name);
    }

    void note_damaged_attached_files() {
        const attachments::FileFolder folder{home_};
        for (int subfolder = 0; subfolder < attachments::kSubfolders; ++subfolder)
            for (auto& name : folder.list_damaged(subfolder))
                if (!attached_.contains(name)) damaged_.push_back(std::move(name));
    }

    void copy_attached_file(const std::string& name, const os::File& from) {
        attached_.insert(name);
        add(output_.copy(name, from));
        const auto file = attachments::file_at(name, manifest_.files.back().bytes);
        const attachments::FileFolder checked{checked_};
        if (!file || (!checked.hash(*file, attachments::TorrentVersion::v2) &&
                      std::filesystem::exists(checked_ + '/' + name)))
            damaged_.push_back(name);
    }

    /// Returns the latest blocks whose values and files it has copied.
    ChosenBlocks copy_values_and_files(bool with_files) {
        ChosenBlocks blocks;
        NewAttachments files{home_};
        position_.values = copy_erasable_data(
            {.home = home_,
             .from = {},
             .deletions = Deletions::omit,
             .choose_blocks = [&] { blocks = choose_blocks(); },
             .find_files = [&] { return with_files ? files.find(attached_) : FileNames{}; },
             .copy_file = std::bind_front(&BackupWriter::copy_attached_file, this)},
            output_, manifest_);
        return blocks;
    }

    std::string home_;
    std::string checked_;  // has the copies, or else the originals
    store::SystemDisk disk_;
    Output& output_;
    BackupManifest manifest_;
    Position position_;
    FileNames attached_;  // the names of the copied files
    std::vector<std::string> damaged_;
};

}  // namespace

Contents find_contents(const std::string& home) {
    return {.has_machine_config = store::find_config_file(home) == store::kServiceConfigFile};
}

BackupResult write_backup(const std::string& home, Output& output, const Contents& contents) {
    return BackupWriter{home, output}.write(contents);
}

}  // namespace backup
