// SPDX-License-Identifier: Apache-2.0
#include "attachments/file_streams.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/assert.hpp"
#include "base/torrent_root.hpp"
#include "jose/gcm.hpp"

namespace attachments {

namespace {

constexpr std::int64_t kSealedChunkBytes = kChunkBytes + kTagBytes;

/// The number in 11 bytes, big-endian, and 1 for the last chunk or 0 for any other.
std::string chunk_nonce(std::int64_t number, bool is_last) {
    std::string nonce(12, '\0');
    nonce.back() = is_last ? '\1' : '\0';
    for (auto digit = nonce.rbegin() + 1; number > 0; number /= 256)
        *digit++ = static_cast<char>(number % 256);
    return nonce;
}

}  // namespace

FileWriter::FileWriter(FileFolder folder, std::int64_t plain_bytes, std::string key)
    : folder_{std::move(folder)},
      key_{std::move(key)},
      plain_left_{plain_bytes},
      torrent_{static_cast<std::uint64_t>(key_.bytes.empty() ? plain_bytes
                                                             : encrypted_size(plain_bytes)),
               base::TorrentBuilder::Versions::only_v2},
      path_{folder_.incoming_path()},
      file_{path_, swarm::PartFile::Mode::create} {}

FileWriter::~FileWriter() {
    std::error_code ignored;
    std::filesystem::remove(path_, ignored);
}

void FileWriter::write(std::string_view plain) {
    JOT_ASSERT(std::ssize(plain) <= plain_left_);
    plain_hash_.add(plain);
    while (!plain.empty()) {
        const auto part = plain.substr(0, static_cast<std::size_t>(kChunkBytes) - chunk_.size());
        plain.remove_prefix(part.size());
        plain_left_ -= std::ssize(part);
        chunk_ += part;
        if (std::ssize(chunk_) < kChunkBytes && plain_left_ > 0) return;
        if (!key_.bytes.empty())
            chunk_ = jose::seal_gcm(key_, chunk_nonce(chunks_++, plain_left_ == 0), chunk_);
        torrent_.add(chunk_);
        file_.write(written_, chunk_);
        written_ += std::ssize(chunk_);
        chunk_.clear();
    }
}

FileId FileWriter::finish() {
    JOT_ASSERT(plain_left_ == 0);
    const FileId file{base::pieces_root(torrent_.v2("unnamed")), written_};
    folder_.add(path_, file);
    folder_.save_torrent(file, TorrentVersion::v2, torrent_.v2(file.name()).text);
    return file;
}

FileReader::FileReader(const FileFolder& folder, const FileId& file, std::string key)
    : id_{file}, key_{std::move(key)}, file_{folder.path(file), swarm::PartFile::Mode::read} {
    if (plain_bytes() < 1 || (!key_.bytes.empty() && encrypted_size(plain_bytes()) != id_.bytes))
        throw UnreadableFile{};
    read_chunk();
}

std::int64_t FileReader::plain_bytes() const {
    if (key_.bytes.empty()) return id_.bytes;
    return id_.bytes - (kTagBytes * ((id_.bytes + kSealedChunkBytes - 1) / kSealedChunkBytes));
}

void FileReader::read(std::string& out) {
    for (std::size_t filled = 0; filled < out.size();) {
        if (used_ == chunk_.size()) read_chunk();
        const auto count = chunk_.copy(out.data() + filled, out.size() - filled, used_);
        used_ += count;
        filled += count;
    }
}

void FileReader::read_chunk() {
    const auto begin = chunks_ * kSealedChunkBytes;
    const auto end = std::min(begin + kSealedChunkBytes, id_.bytes);
    JOT_ASSERT(begin < end);
    chunk_ = file_.read(begin, end);
    used_ = 0;
    const auto number = chunks_++;
    if (key_.bytes.empty()) {
        hasher_.add(chunk_);
        if (end == id_.bytes && hasher_.id(id_.name()) != id_.torrent()) throw UnreadableFile{};
        return;
    }
    auto plain = jose::open_gcm(key_, chunk_nonce(number, end == id_.bytes), chunk_);
    if (!plain) throw UnreadableFile{};
    chunk_ = std::move(*plain);
}

}  // namespace attachments
