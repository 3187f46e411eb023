// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/scratch_bytes.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

#include "jose/gcm.hpp"
#include "os/random.hpp"

namespace tables {

namespace {

/// A sorted export reads a whole page for each row.
constexpr std::size_t kScratchPageBytes = 8 << 10;
constexpr std::size_t kSealedScratchPageBytes = kScratchPageBytes + 16;
constexpr std::size_t kScratchKeyBytes = 32;
constexpr std::size_t kScratchNonceBytes = 12;

off_t locate_scratch_page(std::size_t index) {
    return static_cast<off_t>(index * kSealedScratchPageBytes);
}

}  // namespace

ScratchBytes::ScratchBytes(std::size_t memory_bytes)
    : memory_bytes_{memory_bytes}, key_{os::random_bytes(kScratchKeyBytes)} {}

std::string ScratchBytes::read(std::uint64_t offset, std::size_t count) const {
    std::string bytes;
    while (bytes.size() < count) {
        const auto next = offset + bytes.size();
        bytes.append(load(next / kScratchPageBytes), next % kScratchPageBytes,
                     count - bytes.size());
    }
    return bytes;
}

void ScratchBytes::write(std::uint64_t offset, std::string_view bytes) {
    while (!bytes.empty()) {
        const auto index = offset / kScratchPageBytes;
        const auto start = offset % kScratchPageBytes;
        if (index == pages_.size()) pages_.emplace_back().bytes.reserve(kScratchPageBytes);
        auto& page = pages_[index];
        if (!page.nonce.empty()) page = {load(index), {}};
        const auto piece = bytes.substr(0, kScratchPageBytes - start);
        page.bytes.replace(start, piece.size(), piece);
        if (page.bytes.size() == kScratchPageBytes && offset >= memory_bytes_) move_to_file(index);
        bytes.remove_prefix(piece.size());
        offset += piece.size();
    }
    size_ = std::max(size_, offset);
}

std::size_t ScratchBytes::count_bytes_in_memory() const {
    std::size_t bytes = 0;
    for (const auto& page : pages_) bytes += page.bytes.capacity();
    return bytes;
}

const std::string& ScratchBytes::load(std::size_t index) const {
    const auto& page = pages_.at(index);
    if (page.nonce.empty()) return page.bytes;
    if (page.nonce == last_read_.nonce) return last_read_.bytes;
    std::string sealed(kSealedScratchPageBytes, '\0');
    const auto count =
        ::pread(file_.descriptor(), sealed.data(), sealed.size(), locate_scratch_page(index));
    auto bytes =
        count == std::ssize(sealed) ? jose::open_gcm(key_, page.nonce, sealed) : std::nullopt;
    if (!bytes)
        throw std::system_error{std::make_error_code(std::errc::io_error),
                                "The temporary file of the export cannot be read"};
    last_read_ = {std::move(*bytes), page.nonce};
    return last_read_.bytes;
}

void ScratchBytes::move_to_file(std::size_t index) {
    if (std::error_code ignored; !file_.is_open())
        file_ = os::File::try_open(std::filesystem::temp_directory_path(ignored),
                                   O_RDWR | O_TMPFILE | O_EXCL, 0600);
    if (!file_.is_open()) return;
    auto& page = pages_[index];
    auto nonce = os::random_bytes(kScratchNonceBytes);
    const auto sealed = jose::seal_gcm(key_, nonce, page.bytes);
    if (::pwrite(file_.descriptor(), sealed.data(), sealed.size(), locate_scratch_page(index)) !=
        std::ssize(sealed))
        return;
    page.nonce = std::move(nonce);
    page.bytes.clear();
    page.bytes.shrink_to_fit();
}

}  // namespace tables
