// SPDX-License-Identifier: Apache-2.0
#include "hash_index/run.hpp"

#include <algorithm>
#include <utility>

namespace hash_index {

using ledger::kPageBytes;
using ledger::prefix_of;

namespace {

constexpr std::uint64_t kPartBytes = 1 << 20;
/// A larger run gets no directory.  The sizes of runs fall geometrically, so the directories of an
/// index take at most about 8 MiB.
constexpr std::uint64_t kDirectoryKeysMax = 1 << 20;

struct RunEnd {
    std::uint64_t count = 0;
    std::uint64_t mark_bytes = 0;
};

ledger::CheckedBytes map_run(disk::Disk& disk, const ledger::DamageReporter& damage) {
    constexpr auto kSummedPageBytes = kPageBytes + sizeof(ledger::Checksum);
    const auto file = disk.open(damage.path);
    const auto size = file ? file->size() : 0;
    if (size == 0 || size % kSummedPageBytes != 0) damage.report();
    const auto mapping = file->map(size);
    const auto end = size / kSummedPageBytes * kPageBytes;
    return {std::make_shared<const ledger::MappedPages>(
                mapping, disk::Mapping{mapping, mapping.get() + end}, end, damage),
            {end}};
}

}  // namespace

Run::Run(disk::Disk& disk, const ledger::DamageReporter& file, std::size_t value_bytes)
    : entry_bytes_{sizeof(base::Hash) + value_bytes + sizeof(ledger::Checksum)},
      bytes_{map_run(disk, file)} {
    const auto end = ledger::read_stored<RunEnd>(bytes_, bytes_.size() - sizeof(RunEnd));
    count_ = end.count;
    mark_ = bytes_.read(count_ * entry_bytes_, end.mark_bytes);
}

base::Hash Run::key_at(std::uint64_t position) const {
    return ledger::read_stored<base::Hash>(bytes_, position * entry_bytes_);
}

Entry Run::at(std::uint64_t position) const {
    const auto summed = bytes_.read(position * entry_bytes_, entry_bytes_);
    const auto bytes = summed.substr(0, entry_bytes_ - sizeof(ledger::Checksum));
    // The next merge converts a run with slow checksums, so an upgrade needs no space for it.
    if (const auto sum = ledger::stored_value<ledger::Checksum>(summed.substr(bytes.size()));
        sum != ledger::checksum_of(bytes) && sum != ledger::slow_checksum_of(bytes))
        bytes_.report_damage();
    const auto value = bytes.substr(sizeof(base::Hash));
    return {ledger::stored_value<base::Hash>(bytes),
            value.find_first_not_of('\0') == value.npos ? std::string_view{} : value};
}

bool Run::may_have(const base::Hash& key) const {
    return !has_directory_ || directory_->may_have(prefix_of(key));
}

std::optional<Entry> Run::find(const base::Hash& key) const {
    if (!may_have(key)) return std::nullopt;
    const auto position = search(key);
    if (position < count_ && key_at(position) == key) return at(position);
    check_neighbours(position);
    return std::nullopt;
}

std::uint64_t Run::lower_bound(const base::Hash& key) const {
    const auto position = search(key);
    check_neighbours(position);
    return position;
}

/// Hashes are spread evenly, so interpolation finds the page in two or three steps.  Later steps
/// bisect, because a writer can choose hashes that lie close together.
std::uint64_t Run::search(const base::Hash& key) const {
    constexpr int kInterpolationsMax = 8;
    make_directory_if_due();
    const auto wanted = prefix_of(key);
    auto [begin, end, lowest, highest] =
        has_directory_ ? directory_->find_range(wanted) : ledger::KeyRange{.end = count_};
    for (int step = 0; begin < end; ++step) {
        const auto share =
            step < kInterpolationsMax && lowest < highest
                ? static_cast<double>(wanted - lowest) / static_cast<double>(highest - lowest)
                : 0.5;
        const auto guess = static_cast<std::uint64_t>(share * static_cast<double>(end - begin));
        const auto middle = std::min(begin + guess, end - 1);
        const auto found = key_at(middle);
        if (found == key) return middle;
        if (ledger::KeyOrder{}(found, key)) {
            begin = middle + 1;
            lowest = prefix_of(found);
        } else {
            end = middle;
            highest = prefix_of(found);
        }
    }
    return begin;
}

/// If the neighbours of its result are intact, no damaged key has misled a search.
void Run::check_neighbours(std::uint64_t position) const {
    if (position > 0) static_cast<void>(at(position - 1));
    if (position < count_) static_cast<void>(at(position));
}

/// A directory is due when the searches have read about each page, so it needs few further reads
/// from the disk.  One thread makes it, and the others search without it meanwhile.
void Run::make_directory_if_due() const {
    if (has_directory_ || count_ > kDirectoryKeysMax) return;
    if (searches_++ != 2 * bytes_.size() / kPageBytes) return;
    bytes_.forget_checks();  // The filter of a damaged key would hide its entry.
    directory_ = std::make_unique<const ledger::KeyDirectory>(
        count_, [this](std::uint64_t position) { return prefix_of(key_at(position)); });
    has_directory_ = true;
}

std::uint64_t Run::check_part(std::uint64_t offset) const {
    if (offset == 0) bytes_.forget_checks();
    const auto end = std::min(offset + kPartBytes, bytes_.size());
    static_cast<void>(bytes_.read(offset, end - offset));
    return end % bytes_.size();
}

RunWriter::RunWriter(disk::Disk& disk, std::string path, std::size_t value_bytes)
    : disk_{disk},
      path_{std::move(path)},
      value_bytes_{value_bytes},
      file_{disk.create(path_ + ".new")} {}

void RunWriter::add(const Entry& entry) {
    const auto begin = unwritten_.size();
    unwritten_.append(base::view(entry.key)).append(entry.value);
    unwritten_.append(value_bytes_ - entry.value.size(), '\0');
    unwritten_ +=
        ledger::stored_bytes(ledger::checksum_of(std::string_view{unwritten_}.substr(begin)));
    ++count_;
    if (unwritten_.size() < 4 * kPartBytes) return;
    write_pages();
    file_->sync();  // The last sync of a large run would otherwise take long.
}

void RunWriter::write_pages() {
    const auto pages =
        std::string_view{unwritten_}.substr(0, unwritten_.size() / kPageBytes * kPageBytes);
    for (std::size_t at = 0; at < pages.size(); at += kPageBytes)
        sums_ += ledger::stored_bytes(ledger::checksum_of(pages.substr(at, kPageBytes)));
    file_->append(pages);
    unwritten_.erase(0, pages.size());
}

void RunWriter::finish(std::string_view mark) {
    unwritten_ += mark;
    const auto pages = (unwritten_.size() + sizeof(RunEnd) + kPageBytes - 1) / kPageBytes;
    unwritten_.resize((pages * kPageBytes) - sizeof(RunEnd));
    unwritten_ += ledger::stored_bytes(RunEnd{count_, mark.size()});
    write_pages();
    file_->append(sums_);
    file_->sync();
    disk_.rename(path_ + ".new", path_);
    disk_.sync_folder(disk::folder_of(path_));
}

}  // namespace hash_index
