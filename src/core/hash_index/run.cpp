// SPDX-License-Identifier: Apache-2.0
#include "hash_index/run.hpp"

#include <algorithm>
#include <utility>

namespace hash_index {

using ledger::kPageBytes;

namespace {

constexpr std::uint64_t kPartBytes = 1 << 20;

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

/// Returns where a key lies between 0 and 1.
double fraction_of(const base::Hash& key) {
    double fraction = 0;
    for (std::size_t i = 6; i > 0; --i) fraction = (fraction + key[i - 1]) / 256;
    return fraction;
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
    if (!summed.ends_with(ledger::stored_bytes(ledger::checksum_of(bytes)))) bytes_.report_damage();
    const auto value = bytes.substr(sizeof(base::Hash));
    return {ledger::stored_value<base::Hash>(bytes),
            value.find_first_not_of('\0') == value.npos ? std::string_view{} : value};
}

/// Hashes are spread evenly, so interpolation finds the page in two or three steps.  Later steps
/// bisect, because a writer can choose hashes that lie close together.
std::uint64_t Run::lower_bound(const base::Hash& key) const {
    constexpr int kInterpolationsMax = 8;
    const auto wanted = fraction_of(key);
    std::uint64_t low = 0;
    std::uint64_t high = count_;
    double below = 0;
    double above = 1;
    for (int step = 0; low < high; ++step) {
        const auto share =
            step < kInterpolationsMax && below < above ? (wanted - below) / (above - below) : 0.5;
        const auto guess = static_cast<std::uint64_t>(share * static_cast<double>(high - low));
        const auto middle = std::min(low + guess, high - 1);
        if (const auto found = key_at(middle); found < key) {
            low = middle + 1;
            below = fraction_of(found);
        } else {
            high = middle;
            above = fraction_of(found);
        }
    }
    // If the neighbours are intact, no damaged key has misled the search.
    if (low > 0) static_cast<void>(at(low - 1));
    if (low < count_) static_cast<void>(at(low));
    return low;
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
