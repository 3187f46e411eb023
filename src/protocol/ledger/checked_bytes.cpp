// SPDX-License-Identifier: Apache-2.0
#include "ledger/checked_bytes.hpp"

#include <utility>

#include "base/page_checksum.hpp"
#include "ledger/state.hpp"

namespace ledger {

Checksum checksum_of(std::string_view bytes) { return base::page_checksum(bytes); }

Checksum slow_checksum_of(std::string_view bytes) {
    return stored_value<Checksum>(base::view(base::sha256(bytes)));
}

void DamageReporter::report() const {
    if (on_damage) on_damage(path);
    throw DamagedFile{"The file " + path +
                      " is incomplete or does not match its checksums. The node makes it again "
                      "from the blocks. If this happens again, check the disk."};
}

MappedPages::MappedPages(std::shared_ptr<const char> bytes, std::shared_ptr<const char> checksums,
                         std::uint64_t capacity, DamageReporter damage)
    : bytes_{std::move(bytes)},
      checksums_{std::move(checksums)},
      capacity_{capacity},
      damage_{std::move(damage)},
      matched_((capacity / kPageBytes / 64) + 1) {}

void MappedPages::compare(std::uint64_t page, const FileEnd& end) const {
    const auto bytes = std::string_view{data(), end.size}.substr(page * kPageBytes, kPageBytes);
    if (bytes.size() == kPageBytes) {
        const std::string_view sum{checksums_.get() + (page * sizeof(Checksum)), sizeof(Checksum)};
        if (checksum_of(bytes) != stored_value<Checksum>(sum)) damage_.report();
        matched_[page / 64].fetch_or(std::uint64_t{1} << (page % 64), std::memory_order_relaxed);
    } else if (matched_end_.load(std::memory_order_relaxed) != end.size) {
        if (checksum_of(bytes) != end.last_page) damage_.report();
        matched_end_.store(end.size, std::memory_order_relaxed);
    }
}

void MappedPages::forget_checks() const {
    for (auto& word : matched_) word.store(0, std::memory_order_relaxed);
    matched_end_.store(0, std::memory_order_relaxed);
}

CheckedBytes CheckedBytes::up_to(const FileEnd& earlier) const {
    if (earlier.size > end_.size) report_damage();
    auto shorter = *this;
    shorter.end_ = earlier;
    return shorter;
}

bool CheckedBytes::forget_checks() const {
    if (file_ != nullptr) file_->forget_checks();
    return file_ != nullptr;
}

void CheckedBytes::report_damage() const {
    if (file_ != nullptr) file_->damage().report();
    throw DamagedFile{"A state in memory is inconsistent. Start the program again."};
}

}  // namespace ledger
