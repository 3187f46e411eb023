// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <bit>
#include <cstdint>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "chain_store/findings.hpp"
#include "disk/disk.hpp"
#include "ledger/checked_bytes.hpp"

namespace chain_store {

/// The place of a store, and where its parts report damage.
struct StoreFolder {
    disk::Disk& disk;
    std::string path;
    std::shared_ptr<Findings> findings = std::make_shared<Findings>();

    [[nodiscard]] std::string derived() const { return disk::join(path, "state"); }
    [[nodiscard]] std::string derived(std::string_view name) const {
        return disk::join(derived(), name);
    }
    [[nodiscard]] std::string segments() const { return disk::join(path, "segments"); }
    [[nodiscard]] std::string segment(std::int64_t number) const {
        return disk::join(segments(), base::segment_name(number));
    }
    /// Returns a reporter that adds the damage of a derived file to the findings.
    [[nodiscard]] ledger::DamageReporter reporter_for(std::string file) const {
        return {std::move(file),
                [found = findings](const std::string& damaged) { found->add_damage({damaged}); }};
    }
};

/// One step of the background check reads about this much.
inline constexpr std::uint64_t kCheckStepBytes = 1 << 20;

/// Returns the bytes of a number, or of a struct without padding.
template <class T>
std::string_view raw_bytes(const T& value) {
    static_assert(std::has_unique_object_representations_v<T> &&
                  std::endian::native == std::endian::little);
    return {reinterpret_cast<const char*>(&value), sizeof value};
}
/// Requires: there are at least sizeof(T) bytes.
template <class T>
T from_raw_bytes(std::string_view bytes) {
    T value{};
    std::memcpy(static_cast<void*>(&value), bytes.data(), sizeof value);
    return value;
}

/// Returns the bytes followed by their checksum.
std::string with_sum(std::string_view bytes);
bool ends_with_sum(std::string_view bytes);

/// Says where some bytes are in a file.
struct FileRange {
    std::uint64_t offset = 0;
    std::uint64_t size = 0;
    ledger::Checksum sum = 0;
    [[nodiscard]] std::uint64_t end() const { return offset + size; }
};
/// Returns nullopt if the bytes are damaged, or if the device cannot read them.
std::optional<std::string> read_range(const disk::File& file, const FileRange& range);

/// An open file in `state/` that only grows.  It reports damage and throws ledger::DamagedFile.
/// One thread may write while any thread reads.
class DerivedFile {
  public:
    /// A missing file counts as damaged.
    DerivedFile(const StoreFolder& folder, std::string_view name);

    [[nodiscard]] std::uint64_t size() const { return file_->size(); }
    [[nodiscard]] std::string read(const FileRange& range) const;
    /// For a caller that has a checksum of its own.
    [[nodiscard]] std::string read_unchecked(std::uint64_t offset, std::uint64_t count) const;
    /// Reads `count` bytes that are followed by their checksum.
    [[nodiscard]] std::string read_with_sum(std::uint64_t offset, std::uint64_t count) const;
    /// Reads a file that ends with the checksum of all other bytes.
    [[nodiscard]] std::string read_whole() const;
    [[nodiscard]] disk::Mapping map() const { return file_->map(size()); }
    [[noreturn]] void throw_damage() const { findings_->throw_damage({path_}); }

    FileRange append(std::string_view bytes);
    /// Removes what an unfinished save has appended.  A shorter file counts as damaged.
    void truncate(std::uint64_t committed_size);
    /// Does nothing if the file has not changed.
    void sync();

  private:
    std::string path_;
    std::shared_ptr<Findings> findings_;
    std::unique_ptr<disk::File> file_;
    bool needs_sync_ = false;
};

}  // namespace chain_store
