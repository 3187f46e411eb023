// SPDX-License-Identifier: Apache-2.0
#include "node/files/file_torrents.hpp"

#include <filesystem>

#include "base/no_space.hpp"
#include "base/torrent.hpp"
#include "node/files/block_file.hpp"
#include "os/whole_file.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

namespace {

/// Returns an empty text if the file cannot be read.
std::string read_beside(const std::string& path, const char* ending) {
    constexpr std::size_t kBytesMax = 4 << 20;
    try {
        return os::read_file(with_ending(path, ending), kBytesMax).value_or("");
    } catch (const std::system_error&) {
        return {};
    }
}

void write_beside(const std::string& path, const char* ending, const std::string& text) {
    if (read_beside(path, ending) == text) return;
    base::write_if_space([&] { os::write_file(with_ending(path, ending), text, 0644); });
}

/// The checksum includes the id, so the torrents of another branch's segment do not match it.
std::string checksum_of_torrents(const FileTorrents& torrents) {
    return base::hex(base::sha256(torrents.id.hex() + torrents.v2 + torrents.v1)) + '\n';
}

}  // namespace

std::string seeded_file_path(const std::string& home, const std::string& name) {
    if (name.ends_with(".bin")) return home + '/' + swarm::kEncryptedFolder + '/' + name;
    return home + (chain::segment_number(name) ? "/segments/" : "/") + name;
}

std::string with_ending(const std::string& path, const char* ending) {
    return std::filesystem::path{path}.replace_extension(ending).string();
}

std::optional<FileTorrents> make_torrents(const std::string& home, const std::string& name) {
    const auto path = seeded_file_path(home, name);
    std::error_code is_missing;
    const auto size = std::filesystem::file_size(path, is_missing);
    if (is_missing || size == 0) return std::nullopt;
    base::TorrentBuilder builder{size};
    std::uintmax_t bytes = 0;
    read_in_pieces(path, [&](std::string_view piece) {
        bytes += piece.size();
        if (bytes <= size) builder.add(piece);
    });
    if (bytes != size) return std::nullopt;  // the file was replaced meanwhile
    auto v2 = builder.v2(name);
    return FileTorrents{name, v2.id, std::move(v2.text), builder.v1(name).text};
}

void write_torrents(const std::string& home, const FileTorrents& torrents) {
    const auto path = seeded_file_path(home, torrents.name);
    write_beside(path, ".torrent", torrents.v2);
    write_beside(path, ".v1.torrent", torrents.v1);
}

std::optional<FileTorrents> load_torrents(const std::string& home, const chain::Segment& segment) {
    const auto name = chain::segment_name(segment.number);
    const auto path = seeded_file_path(home, name);
    if (!std::filesystem::exists(path)) return std::nullopt;
    FileTorrents kept{name, segment.id, read_beside(path, ".torrent"),
                      read_beside(path, ".v1.torrent")};
    if (read_beside(path, ".torrents.sum") == checksum_of_torrents(kept)) return kept;
    auto made = make_torrents(home, name);
    if (!made || made->id != segment.id) return std::nullopt;
    write_torrents(home, *made);
    write_beside(path, ".torrents.sum", checksum_of_torrents(*made));
    return made;
}

}  // namespace node
