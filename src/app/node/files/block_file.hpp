// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "base/torrent.hpp"
#include "engine/event.hpp"

namespace node {

/// Calls `on_piece` with each part of a file, in order.  A part has at most 64 KiB.  Throws
/// std::system_error if the file cannot be read.
void read_in_pieces(const std::string& path, const std::function<void(std::string_view)>& on_piece);

/// The engine gets small blocks of a file together, until their text has this size.
inline constexpr std::int64_t kBatchBytes = 64 * 1024;
/// The size of `chain::block_text`.
std::int64_t text_bytes(const chain::Block& block);

/// Reads a file of blocks for the engine, one block at a time.  The memory use does not depend on
/// the length of the file, and the loop can handle other events between two blocks.  One thread at
/// a time may use this class.
class BlockFile {
  public:
    /// `download` is the member of the same name of the events that `next` returns.  Throws
    /// std::system_error if the file cannot be opened.
    BlockFile(std::string path, std::optional<base::TorrentId> download);

    /// Returns a FileBlock for each block and then one FileEnd.  The FileEnd comes at the end of
    /// the file, or at the first text that is not a block.  Must not be called after that.  Throws
    /// std::system_error if the file cannot be read.
    engine::Event next();

  private:
    /// Returns false at the end of the file.
    bool read_more();
    base::RuleResult<std::string> next_line();

    std::string path_;
    std::optional<base::TorrentId> download_;
    std::ifstream in_;
    std::string unread_;
    std::size_t at_ = 0;      // position of the next line in `unread_`
    std::int64_t bytes_ = 0;  // read so far
    base::TorrentHasher hasher_;
};

}  // namespace node
