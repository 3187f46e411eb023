// SPDX-License-Identifier: Apache-2.0
// A torrent depends only on the name and the bytes of its file.  So all nodes that have the same
// blocks seed the same torrent without any agreement, and a block can name earlier blocks by the id
// of their torrent.
#include "base/torrent.hpp"

#include "base/assert.hpp"
#include "base/bencode.hpp"
#include "base/json.hpp"
#include "base/torrent_root.hpp"

namespace base {

namespace {

constexpr std::size_t kLeafBytes = 16 * 1024;  // BEP 52: the block size of the hash tree
constexpr std::uint64_t kLargePieceFrom = 4 * 1024 * 1024;
constexpr std::int64_t kLargePiece = 256 * 1024;
constexpr std::int64_t kPieceMax = 128 * 1024 * 1024;
constexpr std::size_t kTorrentBytesMax = 4 * 1024 * 1024;

Hash hash_pair(const Hash& left, const Hash& right) { return sha256_of({view(left), view(right)}); }

/// Returns the root of a tree with `width` leaves, a power of two.  `pad` fills up missing leaves.
Hash tree_root(std::vector<Hash> hashes, std::size_t width, const Hash& pad) {
    hashes.resize(width, pad);
    while (hashes.size() > 1) {
        for (std::size_t i = 0; i < hashes.size() / 2; ++i)
            hashes[i] = hash_pair(hashes[2 * i], hashes[(2 * i) + 1]);
        hashes.resize(hashes.size() / 2);
    }
    return hashes.front();
}

std::size_t power_of_two_from(std::size_t n) {
    std::size_t power = 1;
    while (power < n) power *= 2;
    return power;
}

std::vector<Hash> leaf_hashes(std::string_view bytes) {
    std::vector<Hash> hashes;
    for (std::size_t at = 0; at < bytes.size(); at += kLeafBytes)
        hashes.push_back(sha256(bytes.substr(at, kLeafBytes)));
    return hashes;
}

std::string concat(const std::vector<Hash>& hashes) {
    std::string bytes;
    for (const auto& hash : hashes) bytes += view(hash);
    return bytes;
}

bool is_safe_name(std::string_view name) {
    return !name.empty() && name.size() <= 255 && name != "." && name != ".." && is_utf8(name) &&
           name.find_first_of(std::string_view{"/\\\0", 3}) == std::string_view::npos;
}

std::int64_t integer_or_zero(const Bencode& dict, std::string_view name) {
    const auto* value = dict.find(name);
    const auto* number = value == nullptr ? nullptr : value->integer();
    return number == nullptr ? 0 : *number;
}

std::size_t bytes_size(const Bencode& dict, std::string_view name) {
    const auto* value = dict.find(name);
    return value == nullptr || value->bytes() == nullptr ? 0 : value->bytes()->size();
}

/// BEP 52 requires a power of two of at least 16 KiB.  BEP 3 has no such rule, but all clients do
/// the same.
bool is_valid_piece_length(std::int64_t length) {
    return length >= static_cast<std::int64_t>(kLeafBytes) && length <= kPieceMax &&
           (length & (length - 1)) == 0;
}

/// Returns the length of the file if a v2 torrent has exactly this one file, otherwise 0.
std::int64_t length_v2(const Bencode& info, const std::string& name) {
    const auto* tree = info.find("file tree");
    if (integer_or_zero(info, "meta version") != 2 || tree->dict() == nullptr ||
        tree->dict()->size() != 1)
        return 0;
    const auto* entry = tree->find(name);
    if (entry == nullptr || entry->dict() == nullptr || entry->dict()->size() != 1) return 0;
    const auto* file = entry->find("");
    if (file == nullptr || bytes_size(*file, "pieces root") != sizeof(Hash)) return 0;
    return integer_or_zero(*file, "length");
}

/// Returns the length of the file if a v1 torrent has one file and a hash for each piece, otherwise
/// 0.
std::int64_t length_v1(const Bencode& info, std::int64_t piece) {
    const auto length = integer_or_zero(info, "length");
    if (length < 1 || info.find("files") != nullptr) return 0;
    const auto pieces = static_cast<std::uint64_t>((length - 1) / piece) + 1;
    return bytes_size(info, "pieces") == pieces * sizeof(Sha1) ? length : 0;
}

/// Returns the info dictionary without optional members, so that it is the same on all nodes.
Bencode info_v2(std::string_view name, std::uint64_t bytes, const Hash& root) {
    const Bencode::Dict file{{"length", static_cast<std::int64_t>(bytes)},
                             {"pieces root", view(root)}};
    return Bencode{
        Bencode::Dict{{"file tree", Bencode::Dict{{std::string{name}, Bencode::Dict{{"", file}}}}},
                      {"meta version", 2},
                      {"name", name},
                      {"piece length", piece_length(bytes)}}};
}

/// Adds a subtree to the list of complete subtrees and joins those of equal width, like the carry
/// of a binary counter.  `before` is the number of subtrees of this width that were added before.
void add_subtree(std::vector<Hash>& peaks, const Hash& root, std::uint64_t before) {
    peaks.push_back(root);
    for (; (before & 1U) != 0; before >>= 1U) {
        const auto right = peaks.back();
        peaks.pop_back();
        peaks.back() = hash_pair(peaks.back(), right);
    }
}

/// Returns the root of one piece.  If the file has only one piece, its tree is as wide as its
/// leaves need.  Otherwise each tree has the width of a full piece.
Hash piece_root(std::string_view piece, std::uint64_t file_bytes) {
    const auto length = static_cast<std::uint64_t>(piece_length(file_bytes));
    const auto hashes = leaf_hashes(piece);
    return tree_root(hashes,
                     file_bytes <= length ? power_of_two_from(hashes.size()) : length / kLeafBytes,
                     Hash{});
}

TorrentV2 make_v2(std::string_view name, std::uint64_t bytes, const std::vector<Hash>& pieces) {
    Bencode::Dict layers;
    Hash root = pieces.front();
    if (pieces.size() > 1) {
        const auto per_piece = static_cast<std::size_t>(piece_length(bytes)) / kLeafBytes;
        const Hash empty_piece = tree_root({}, per_piece, Hash{});
        root = tree_root(pieces, power_of_two_from(pieces.size()), empty_piece);
        layers.emplace(std::string{view(root)}, concat(pieces));
    }
    const auto info = info_v2(name, bytes, root);
    const TorrentId id{sha256(write_bencode(info))};
    return {id, write_bencode(Bencode::Dict{{"info", info}, {"piece layers", layers}})};
}

TorrentV1 make_v1(std::string_view name, std::uint64_t bytes, const std::string& pieces) {
    const Bencode info{Bencode::Dict{{"length", static_cast<std::int64_t>(bytes)},
                                     {"name", name},
                                     {"piece length", piece_length(bytes)},
                                     {"pieces", pieces}}};
    return {sha1(write_bencode(info)), write_bencode(Bencode::Dict{{"info", info}})};
}

}  // namespace

std::int64_t piece_length(std::uint64_t content_bytes) {
    return content_bytes < kLargePieceFrom ? static_cast<std::int64_t>(kLeafBytes) : kLargePiece;
}

TorrentV2 torrent_v2(std::string_view name, std::string_view content) {
    const auto piece = static_cast<std::size_t>(piece_length(content.size()));
    std::vector<Hash> roots;
    for (std::size_t at = 0; at < content.size(); at += piece)
        roots.push_back(piece_root(content.substr(at, piece), content.size()));
    return make_v2(name, content.size(), roots);
}

TorrentBuilder::TorrentBuilder(std::uint64_t content_bytes, Versions versions)
    : versions_{versions}, bytes_{content_bytes}, remaining_{content_bytes} {}

void TorrentBuilder::add(std::string_view bytes) {
    const auto piece = static_cast<std::size_t>(piece_length(bytes_));
    remaining_ -= bytes.size();
    while (!bytes.empty()) {
        const auto part = bytes.substr(0, piece - buffer_.size());
        bytes.remove_prefix(part.size());
        buffer_ += part;
        if (buffer_.size() < piece && remaining_ > 0) return;
        roots_.push_back(piece_root(buffer_, bytes_));
        if (versions_ == Versions::both) v1_pieces_ += view(sha1(buffer_));
        buffer_.clear();
    }
}

TorrentV2 TorrentBuilder::v2(std::string_view name) const { return make_v2(name, bytes_, roots_); }

TorrentV1 TorrentBuilder::v1(std::string_view name) const {
    JOT_ASSERT(versions_ == Versions::both);
    return make_v1(name, bytes_, v1_pieces_);
}

void TorrentHasher::add(std::string_view bytes) {
    bytes_ += bytes.size();
    while (!bytes.empty()) {
        const auto part = bytes.substr(0, kLeafBytes - buffer_.size());
        bytes.remove_prefix(part.size());
        buffer_ += part;
        if (buffer_.size() < kLeafBytes) return;
        add_subtree(peaks_, sha256(buffer_), leaves_++);
        buffer_.clear();
    }
}

TorrentId TorrentHasher::id(std::string_view name) const {
    auto peaks = peaks_;
    auto leaves = leaves_;
    if (!buffer_.empty()) add_subtree(peaks, sha256(buffer_), leaves++);
    // Zero hashes fill the tree up to a power of two.  Pieces are complete subtrees, so their
    // length does not change the root.
    Hash pad{};
    for (std::uint64_t width = 1; (leaves & (leaves - 1)) != 0; width *= 2) {
        if ((leaves & width) != 0) {
            add_subtree(peaks, pad, leaves / width);
            leaves += width;
        }
        pad = hash_pair(pad, pad);
    }
    return torrent_id(name, bytes_, peaks.front());
}

TorrentId torrent_id(std::string_view name, std::uint64_t bytes, const Hash& root) {
    return {sha256(write_bencode(info_v2(name, bytes, root)))};
}

Hash pieces_root(const TorrentV2& torrent) {
    const auto value = parse_bencode(torrent.text).value();
    const auto& file = value.find("info")->find("file tree")->dict()->begin()->second;
    return hash_from_bytes(*file.find("")->find("pieces root")->bytes()).value();
}

TorrentV1 torrent_v1(std::string_view name, std::string_view content) {
    const auto piece = static_cast<std::size_t>(piece_length(content.size()));
    std::string pieces;
    for (std::size_t at = 0; at < content.size(); at += piece)
        pieces += view(sha1(content.substr(at, piece)));
    return make_v1(name, content.size(), pieces);
}

Result<TorrentMetadata> read_torrent(std::string_view text) {
    if (text.size() > kTorrentBytesMax) return Fault::bad_torrent;
    const auto torrent = parse_bencode(text);
    if (!torrent) return Fault::bad_torrent;
    const auto* info = torrent->find("info");
    const auto* name = info == nullptr ? nullptr : info->find("name");
    if (name == nullptr || name->bytes() == nullptr || !is_safe_name(*name->bytes()))
        return Fault::bad_torrent;
    TorrentMetadata metadata{*name->bytes(), 0, std::nullopt, std::nullopt};
    const auto piece = integer_or_zero(*info, "piece length");
    const bool v2 = info->find("file tree") != nullptr;
    const bool v1 = info->find("pieces") != nullptr;
    if (v1 == v2 || !is_valid_piece_length(piece)) return Fault::bad_torrent;
    metadata.length = v2 ? length_v2(*info, metadata.name) : length_v1(*info, piece);
    if (metadata.length < 1) return Fault::bad_torrent;
    const auto info_text = write_bencode(*info);
    if (v2)
        metadata.v2 = TorrentId{sha256(info_text)};
    else
        metadata.v1 = sha1(info_text);
    return metadata;
}

Result<std::string> with_announce(std::string_view torrent, std::string_view url) {
    const auto value = parse_bencode(torrent);
    if (!value || value->find("info") == nullptr) return Fault::bad_torrent;
    auto members = *value->dict();
    members.insert_or_assign("announce", Bencode{url});
    return write_bencode(members);
}

}  // namespace base
