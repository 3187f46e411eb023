// SPDX-License-Identifier: Apache-2.0
#include "chain_store/summed_file.hpp"

#include <algorithm>
#include <utility>

namespace chain_store {

namespace {

constexpr std::uint64_t kSummedReadBytes = 1 << 20;
/// A mapping has room for four times the file, and for this many bytes more.
constexpr std::uint64_t kSpareMappedBytes = 256 << 10;

std::uint64_t size_of_page_sums(std::uint64_t file_bytes) {
    return file_bytes / ledger::kPageBytes * sizeof(ledger::Checksum);
}

}  // namespace

GenerationFolder::GenerationFolder(disk::Disk& disk, ledger::DamageReporter folder)
    : disk_{&disk}, folder_{std::move(folder)} {}

std::string GenerationFolder::path_of(std::string_view name) const {
    return disk::join(path(), name);
}

ledger::DamageReporter GenerationFolder::reporter_for(std::string_view name) const {
    return {path_of(name), folder_.on_damage};
}

std::unique_ptr<disk::File> GenerationFolder::open(std::string_view name,
                                                   std::uint64_t size) const {
    auto file = disk_->open(path_of(name));
    if (file == nullptr || file->size() < size) reporter_for(name).report();
    if (file->size() > size) file->truncate(size);
    return file;
}

void GenerationFolder::keep(std::shared_ptr<const ledger::MappedPages> mapping) {
    mappings_.push_back(std::move(mapping));
}

void GenerationFolder::close_unused_files() {
    std::erase_if(mappings_, [](const auto& mapping) { return mapping.use_count() == 1; });
}

void SummedFile::PageSums::add(std::string_view bytes) {
    size_ += bytes.size();
    while (last_page_.size() + bytes.size() >= ledger::kPageBytes) {
        const auto missing = ledger::kPageBytes - last_page_.size();
        auto page = bytes.substr(0, missing);
        if (!last_page_.empty()) page = last_page_.append(page);
        bytes.remove_prefix(missing);
        unwritten_ += ledger::stored_bytes(ledger::checksum_of(page));
        last_page_.clear();
    }
    last_page_ += bytes;
}

ledger::FileEnd SummedFile::PageSums::end() const {
    return {size_, last_page_.empty() ? 0 : ledger::checksum_of(last_page_)};
}

void SummedFile::PageSums::write_to(disk::File& sums) {
    if (!unwritten_.empty()) sums.append(unwritten_);
    unwritten_.clear();
}

SummedFile::SummedFile(GenerationFolder& folder, const std::string& name)
    : folder_{&folder},
      damage_{folder.reporter_for(name)},
      file_{folder.disk().create(folder.path_of(name))},
      sums_{folder.disk().create(folder.path_of(name + kSuffix))} {}

SummedFile::SummedFile(GenerationFolder& folder, const std::string& name,
                       const ledger::FileEnd& end)
    : folder_{&folder},
      damage_{folder.reporter_for(name)},
      file_{folder.open(name, end.size)},
      sums_{folder.open(name + kSuffix, size_of_page_sums(end.size))},
      pages_{end.size - (end.size % ledger::kPageBytes)} {
    // Without this check, the next append would give a damaged page a matching checksum.
    pages_.add(file_->read_at(pages_.size(), end.size - pages_.size()));
    if (pages_.end().last_page != end.last_page) damage_.report();
}

ledger::FileEnd SummedFile::write_sums(GenerationFolder& folder, const std::string& name,
                                       const disk::File& file) {
    const auto sums = folder.disk().create(folder.path_of(name + kSuffix));
    PageSums pages;
    for (std::uint64_t offset = 0; offset < file.size(); offset += kSummedReadBytes) {
        pages.add(file.read_at(offset, kSummedReadBytes));
        pages.write_to(*sums);
    }
    sums->sync();
    return pages.end();
}

void SummedFile::append(std::string_view bytes) {
    if (pages_.unwritten().size() >= ledger::kPageBytes) pages_.write_to(*sums_);
    file_->append(bytes);
    pages_.add(bytes);
}

void SummedFile::sync() {
    pages_.write_to(*sums_);
    file_->sync();
    sums_->sync();
}

std::shared_ptr<const ledger::MappedPages> SummedFile::map(std::uint64_t capacity,
                                                           disk::Access access) {
    auto mapping = std::make_shared<const ledger::MappedPages>(
        file_->map(capacity, access), sums_->map(size_of_page_sums(capacity), access), capacity,
        damage_);
    folder_->keep(mapping);
    return mapping;
}

ledger::CheckedBytes SummedFile::bytes() {
    pages_.write_to(*sums_);
    if (mapping_ == nullptr || mapping_->capacity() < size())
        mapping_ = map((4 * size()) + kSpareMappedBytes, disk::Access::random);
    return {mapping_, end()};
}

ledger::CheckedBytes SummedFile::bytes_for_scan() {
    pages_.write_to(*sums_);
    return {map(size() + kSpareMappedBytes, disk::Access::sequential), end()};
}

std::string SummedFile::read_pages(std::uint64_t offset, std::uint64_t count) const {
    const auto pages = (count + ledger::kPageBytes - 1) / ledger::kPageBytes;
    const auto stop = std::min(size(), offset + (pages * ledger::kPageBytes));
    auto bytes = file_->read_at(offset, stop - offset);
    PageSums found{offset};
    found.add(bytes);
    // The last checksums can still be in memory.
    const auto written = size_of_page_sums(size()) - pages_.unwritten().size();
    const auto first = size_of_page_sums(offset);
    auto expected = sums_->read_at(std::min(first, written), found.unwritten().size());
    expected.append(pages_.unwritten(), first - std::min(first, written));
    if (found.size() != stop || !expected.starts_with(found.unwritten()) ||
        (stop == size() && found.end().last_page != end().last_page)) {
        if (mapping_ != nullptr) mapping_->forget_checks();
        damage_.report();
    }
    return bytes;
}

}  // namespace chain_store
