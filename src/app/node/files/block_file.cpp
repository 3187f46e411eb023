// SPDX-License-Identifier: Apache-2.0
#include "node/files/block_file.hpp"

#include <array>
#include <cerrno>
#include <filesystem>
#include <system_error>
#include <utility>

#include "ledger/limits.hpp"

namespace node {

using base::Fault;
using base::Refusal;

namespace {

constexpr std::size_t kReadBytes = 64 * 1024;

[[noreturn]] void fail(const std::string& path) {
    throw std::system_error{errno == 0 ? EIO : errno, std::generic_category(), path};
}

std::ifstream open_file(const std::string& path) {
    std::ifstream in{path, std::ios::binary};
    if (!in) fail(path);
    return in;
}

/// Returns an empty string at the end of the file.
std::string read_piece(std::ifstream& in, const std::string& path) {
    std::string piece(kReadBytes, '\0');
    in.read(piece.data(), static_cast<std::streamsize>(piece.size()));
    if (in.bad()) fail(path);
    piece.resize(static_cast<std::size_t>(in.gcount()));
    return piece;
}

}  // namespace

void read_in_pieces(const std::string& path,
                    const std::function<void(std::string_view)>& on_piece) {
    auto in = open_file(path);
    for (auto piece = read_piece(in, path); !piece.empty(); piece = read_piece(in, path))
        on_piece(piece);
}

std::int64_t text_bytes(const chain::Block& block) {
    std::int64_t bytes = std::ssize(block.token.jws.token) + 1;
    for (const auto& entry : block.entries) bytes += std::ssize(entry) + 1;
    return bytes;
}

BlockFile::BlockFile(std::string path, std::optional<base::TorrentId> download)
    : path_{std::move(path)}, download_{download}, in_{open_file(path_)} {}

bool BlockFile::read_more() {
    const auto piece = read_piece(in_, path_);
    hasher_.add(piece);
    bytes_ += static_cast<std::int64_t>(piece.size());
    unread_.erase(0, std::exchange(at_, 0));
    unread_ += piece;
    return !piece.empty();
}

base::RuleResult<std::string> BlockFile::next_line() {
    auto end = unread_.find('\n', at_);
    while (end == std::string::npos) {
        if (unread_.size() - at_ > ledger::kEntryBytesMax) return Fault::token_too_large;
        if (!read_more()) return Refusal{Fault::block_shape, "a line is missing"};
        end = unread_.find('\n', at_);
    }
    if (end == at_) return Refusal{Fault::block_shape, "a line is empty"};
    if (end - at_ > ledger::kEntryBytesMax) return Fault::token_too_large;
    const auto begin = std::exchange(at_, end + 1);
    return unread_.substr(begin, end - begin);
}

engine::Event BlockFile::next() {
    const auto name = std::filesystem::path{path_}.filename().string();
    if (at_ == unread_.size() && !read_more())
        return engine::FileEnd{download_, name, bytes_ == 0 ? base::TorrentId{} : hasher_.id(name),
                               bytes_, std::nullopt};
    auto block = chain::read_block([this] { return next_line(); });
    if (!block) return engine::FileEnd{download_, name, {}, bytes_, block.error()};
    return engine::FileBlock{download_, std::move(*block)};
}

}  // namespace node
