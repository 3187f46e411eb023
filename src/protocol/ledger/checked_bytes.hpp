// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base_format.hpp"

namespace ledger {

/// It detects accidents, not forgery.
using Checksum = std::uint64_t;
Checksum checksum_of(std::string_view bytes);
/// Returns the first bytes of the SHA-256 hash, for files that programs up to 0.5.0 write or read.
Checksum slow_checksum_of(std::string_view bytes);

/// The end of a file at one time.  The checksum of an incomplete page changes when the file grows,
/// so it is kept with the size and not with the other checksums.
struct FileEnd {
    std::uint64_t size = 0;
    Checksum last_page = 0;  // of the last `size % kPageBytes` bytes, if there are any
};

/// Says which file is damaged, and to whom.
struct DamageReporter {
    std::string path;
    std::function<void(const std::string& path)> on_damage = {};

    /// Calls `on_damage` and throws DamagedFile.
    [[noreturn]] void report() const;
};

/// A mapped file that only grows, with a checksum for each complete page.  It remembers which pages
/// have matched.  Any thread may call it.
class MappedPages {
  public:
    /// The mappings have room for a file of `capacity` bytes.
    MappedPages(std::shared_ptr<const char> bytes, std::shared_ptr<const char> checksums,
                std::uint64_t capacity, DamageReporter damage);

    [[nodiscard]] const char* data() const { return bytes_.get(); }
    [[nodiscard]] std::uint64_t capacity() const { return capacity_; }
    [[nodiscard]] const DamageReporter& damage() const { return damage_; }
    /// Throws DamagedFile unless the page matches, or has matched.  Requires: it begins before
    /// `end`.
    void check(std::uint64_t page, const FileEnd& end) const {
        if (((matched_[page / 64].load(std::memory_order_relaxed) >> (page % 64)) & 1U) == 0)
            compare(page, end);
    }
    void forget_checks() const;

  private:
    void compare(std::uint64_t page, const FileEnd& end) const;

    std::shared_ptr<const char> bytes_;
    std::shared_ptr<const char> checksums_;
    std::uint64_t capacity_;
    DamageReporter damage_;
    mutable std::vector<std::atomic<std::uint64_t>> matched_;  // a bit for each complete page
    mutable std::atomic<std::uint64_t> matched_end_{0};        // whose incomplete page has matched
};

/// Immutable bytes in memory or in a mapped file.  Copies share them.
class CheckedBytes {
  public:
    CheckedBytes() = default;
    /// Bytes without checksums, which `owner` keeps alive.
    CheckedBytes(std::string_view bytes, const std::shared_ptr<const void>& owner)
        : data_{owner, bytes.data()}, end_{bytes.size()} {}
    CheckedBytes(const std::shared_ptr<const MappedPages>& file, const FileEnd& end)
        : data_{file, file->data()}, file_{file.get()}, end_{end} {}

    [[nodiscard]] std::uint64_t size() const { return end_.size; }
    /// Throws DamagedFile if the bytes do not exist or do not match their checksums.
    [[nodiscard]] std::string_view read(std::uint64_t offset, std::uint64_t count) const {
        if (offset > end_.size || count > end_.size - offset) report_damage();
        if (file_ != nullptr)
            for (auto page = offset / kPageBytes; page * kPageBytes < offset + count; ++page)
                file_->check(page, end_);
        return {data_.get() + offset, count};
    }
    /// Returns the bytes that the file had earlier.  Requires: they lie in a file.
    [[nodiscard]] CheckedBytes up_to(const FileEnd& earlier) const;
    /// Makes later reads compare the checksums again.  Returns false if there are none.
    bool forget_checks() const;
    /// For bytes that make no sense, because they were damaged after their check.
    [[noreturn]] void report_damage() const;

  private:
    std::shared_ptr<const char> data_;
    const MappedPages* file_ = nullptr;  // `data_` keeps it alive
    FileEnd end_;
};

/// Reads a structure from CheckedBytes or a LogReader.
template <class Value>
Value read_stored(auto& source, std::uint64_t offset) {
    return stored_value<Value>(source.read(offset, sizeof(Value)));
}

StoredRecord read_stored_record(auto& source, std::uint64_t offset) {
    const auto size = StoredRecord::size_from_head(source.read(offset, kRecordHeadBytes));
    const auto record = StoredRecord::parse(source.read(offset, size));
    if (!record) source.report_damage();
    return *record;
}

}  // namespace ledger
