// SPDX-License-Identifier: Apache-2.0
#include "chain_store/block_records.hpp"

#include <algorithm>
#include <charconv>

#include "base/hash.hpp"
#include "ledger/limits.hpp"

namespace chain_store {

namespace {

constexpr std::size_t kRecordFrameBytesMax = 128;
/// No block is that large.  It bounds the memory that a damaged size can ask for.
constexpr std::uint64_t kBlockRecordBytesMax = 2 * ledger::kBlockBytesCeiling;

/// Returns the first line with its newline, or an empty text if there is no newline.
std::string_view frame_in(std::string_view text) { return text.substr(0, text.find('\n') + 1); }

/// Returns the number of bytes that a frame states, or nullopt if the line is no frame.
std::optional<std::uint64_t> stated_size(std::string_view frame) {
    const auto space = frame.find(' ', 2);
    if (!frame.starts_with("# ") || space == std::string_view::npos) return std::nullopt;
    if (frame[2] < '0' || frame[2] > '9') return std::nullopt;
    std::uint64_t bytes = 0;
    const auto read = std::from_chars(frame.data() + space + 1, frame.data() + frame.size(), bytes);
    if (read.ec != std::errc{} || *read.ptr != ' ' || bytes > kBlockRecordBytesMax)
        return std::nullopt;
    return bytes;
}

/// `position` is that of the text in its file.  The first and last sector can be incomplete.
bool has_sector_of_zeros(std::string_view text, std::uint64_t position) {
    constexpr std::uint64_t kSector = 512;
    for (auto count = kSector - position % kSector; !text.empty(); count = kSector) {
        const auto sector = text.substr(0, count);
        if (sector.find_first_not_of('\0') == std::string_view::npos) return true;
        text.remove_prefix(sector.size());
    }
    return false;
}

}  // namespace

std::string make_record_frame(std::string_view lines) {
    std::size_t count = 0;  // `find` is much faster than std::count, because the lines are long
    for (auto at = lines.find('\n'); at != std::string_view::npos; at = lines.find('\n', at + 1))
        ++count;
    return "# " + std::to_string(count) + ' ' + std::to_string(lines.size()) + ' ' +
           base::hex(base::sha256(lines)) + '\n';
}

std::optional<std::string> BlockRecords::next() {
    for (auto at = position_; at < end_; at = find_frame(at + 1)) {
        const auto start = read(at, kRecordFrameBytesMax);
        const auto frame = frame_in(start);
        const auto bytes = stated_size(frame);
        if (!bytes) continue;
        auto lines = read(at + frame.size(), *bytes);
        if (make_record_frame(lines) != frame) continue;
        skipped_bytes_ += at - position_;
        position_ = at + frame.size() + lines.size();
        return lines;
    }
    return std::nullopt;
}

bool BlockRecords::is_rest_unfinished() const {
    if (end_ - position_ > kBlockRecordBytesMax) return false;
    const auto rest = read(position_, end_ - position_);
    const auto frame = frame_in(rest);
    if (frame.empty() && std::string_view{"# "}.starts_with(rest.substr(0, 2))) return true;
    const auto bytes = stated_size(frame);
    if (bytes && rest.size() != frame.size() + *bytes) return rest.size() < frame.size() + *bytes;
    return has_sector_of_zeros(rest, position_);
}

std::string BlockRecords::read(std::uint64_t at, std::uint64_t count) const {
    return file_.read_at(at, std::min(count, end_ - at));
}

/// Blocks never contain a `#`, so nobody can hide a record in a block.
std::uint64_t BlockRecords::find_frame(std::uint64_t from) const {
    constexpr std::uint64_t kSearchBytes = 4'096;
    for (auto at = from; at < end_; at += kSearchBytes) {
        const auto found = read(at, kSearchBytes).find('#');
        if (found != std::string::npos) return at + found;
    }
    return end_;
}

}  // namespace chain_store
