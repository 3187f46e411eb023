// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "chain/segment.hpp"

namespace node {

/// The two torrents of a file of blocks.
struct FileTorrents {
    std::string name;  // of the file
    base::TorrentId id;
    std::string v2;
    std::string v1;
};

/// Returns the path of a file of blocks, or of an encrypted one, in the data directory `home`.
std::string seeded_file_path(const std::string& home, const std::string& name);
/// Returns "a/b.torrent" for "a/b.txt" and ".torrent".
std::string with_ending(const std::string& path, const char* ending);

/// Reads the whole file.  Returns nullopt if it is missing or empty.
std::optional<FileTorrents> make_torrents(const std::string& home, const std::string& name);
/// Writes the torrents beside their file, unless they are there already or the disk is full.
void write_torrents(const std::string& home, const FileTorrents& torrents);
/// Reads the segment only if its torrents are not on the disk or are damaged, and then writes them.
/// Returns nullopt if it finds that the segment has other content.
std::optional<FileTorrents> load_torrents(const std::string& home, const chain::Segment& segment);

}  // namespace node
