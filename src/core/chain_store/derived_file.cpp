// SPDX-License-Identifier: Apache-2.0
#include "chain_store/derived_file.hpp"

#include <system_error>
#include <utility>

namespace chain_store {

namespace {

std::optional<std::string> read_all_or_nothing(const disk::File& file, std::uint64_t offset,
                                               std::uint64_t count) {
    try {
        auto bytes = file.read_at(offset, count);
        if (bytes.size() == count) return bytes;
    } catch (const std::system_error& error) {
        if (error.code() != std::errc::io_error) throw;
    }
    return std::nullopt;
}

}  // namespace

std::string with_sum(std::string_view bytes) {
    std::string result{bytes};
    result += raw_bytes(ledger::checksum_of(bytes));
    return result;
}

bool ends_with_sum(std::string_view bytes) {
    return bytes.size() >= sizeof(ledger::Checksum) &&
           bytes.ends_with(raw_bytes(
               ledger::checksum_of(bytes.substr(0, bytes.size() - sizeof(ledger::Checksum)))));
}

std::optional<std::string> read_range(const disk::File& file, const FileRange& range) {
    auto bytes = read_all_or_nothing(file, range.offset, range.size);
    if (bytes && ledger::checksum_of(*bytes) != range.sum) return std::nullopt;
    return bytes;
}

DerivedFile::DerivedFile(const StoreFolder& folder, std::string_view name)
    : path_{folder.derived(name)}, findings_{folder.findings}, file_{folder.disk.open(path_)} {
    if (file_ == nullptr) throw_damage();
}

std::string DerivedFile::read(const FileRange& range) const {
    auto bytes = read_range(*file_, range);
    if (!bytes) throw_damage();
    return std::move(*bytes);
}

std::string DerivedFile::read_unchecked(std::uint64_t offset, std::uint64_t count) const {
    auto bytes = read_all_or_nothing(*file_, offset, count);
    if (!bytes) throw_damage();
    return std::move(*bytes);
}

std::string DerivedFile::read_with_sum(std::uint64_t offset, std::uint64_t count) const {
    auto bytes = read_unchecked(offset, count + sizeof(ledger::Checksum));
    if (!ends_with_sum(bytes)) throw_damage();
    bytes.resize(count);
    return bytes;
}

std::string DerivedFile::read_whole() const {
    if (size() < sizeof(ledger::Checksum)) throw_damage();
    return read_with_sum(0, size() - sizeof(ledger::Checksum));
}

FileRange DerivedFile::append(std::string_view bytes) {
    const FileRange range{size(), bytes.size(), ledger::checksum_of(bytes)};
    if (bytes.empty()) return range;
    file_->append(bytes);
    needs_sync_ = true;
    return range;
}

void DerivedFile::truncate(std::uint64_t committed_size) {
    if (size() < committed_size) throw_damage();
    if (size() == committed_size) return;
    file_->truncate(committed_size);
    needs_sync_ = true;
}

void DerivedFile::sync() {
    if (std::exchange(needs_sync_, false)) file_->sync();
}

}  // namespace chain_store
