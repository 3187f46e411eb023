// SPDX-License-Identifier: Apache-2.0
#include "read_model/page_checksums.hpp"

#include <sqlite3.h>

#include <array>
#include <bit>
#include <cstdint>
#include <cstring>

#include "base/page_checksum.hpp"

namespace read_model {

namespace {

using PageWords = std::array<std::uint64_t, kSqlitePageBytes / kPageChecksumBytes>;

/// The methods of an open file.  SQLite has a pointer to the first member.
struct FileMethods {
    sqlite3_io_methods checked;
    const sqlite3_io_methods* plain;
};

const sqlite3_io_methods& plain_methods(const sqlite3_file* file) {
    return *static_cast<const FileMethods*>(static_cast<const void*>(file->pMethods))->plain;
}

/// The last word holds the checksum.  The offset replaces it in the sum, so that a page at the
/// wrong position does not match.
std::uint64_t checksum_of_page(PageWords page, sqlite3_int64 offset) {
    page.back() = static_cast<std::uint64_t>(offset);
    const auto bytes = std::bit_cast<std::array<char, kSqlitePageBytes>>(page);
    return base::page_checksum({bytes.data(), bytes.size()});
}

int read_checked_page(sqlite3_file* file, void* bytes, int size, sqlite3_int64 offset) {
    // SQLite reads the header without a lock, and later again as a part of the first page.
    constexpr int kFileHeaderBytes = 100;
    const auto read = plain_methods(file).xRead;
    if (offset + size <= kFileHeaderBytes) return read(file, bytes, size, offset);
    if (offset % kSqlitePageBytes != 0 || size > kSqlitePageBytes) return SQLITE_CORRUPT;
    PageWords page{};
    const int code = read(file, page.data(), kSqlitePageBytes, offset);
    if (code != SQLITE_OK && code != SQLITE_IOERR_SHORT_READ) return code;
    std::memcpy(bytes, page.data(), static_cast<std::size_t>(size));
    const bool is_new_file = code == SQLITE_IOERR_SHORT_READ && offset == 0 && page.front() == 0;
    return is_new_file || page.back() == checksum_of_page(page, offset) ? code : SQLITE_CORRUPT;
}

int write_checked_page(sqlite3_file* file, const void* bytes, int size, sqlite3_int64 offset) {
    if (size != kSqlitePageBytes) return SQLITE_CORRUPT;
    PageWords page{};
    std::memcpy(page.data(), bytes, sizeof page);
    page.back() = checksum_of_page(page, offset);
    return plain_methods(file).xWrite(file, page.data(), size, offset);
}

int open_checked_file(sqlite3_vfs*, const char* path, sqlite3_file* file, int flags, int* granted) {
    auto* system = sqlite3_vfs_find(nullptr);
    const int code = system->xOpen(system, path, file, flags, granted);
    if (code != SQLITE_OK || (flags & SQLITE_OPEN_MAIN_DB) == 0) return code;
    // On Linux, all main files have the same methods.
    static const FileMethods kMethods = [file] {
        FileMethods methods{*file->pMethods, file->pMethods};
        methods.checked.iVersion = 2;  // Version 3 could map pages instead of reading them.
        methods.checked.xRead = read_checked_page;
        methods.checked.xWrite = write_checked_page;
        return methods;
    }();
    file->pMethods = &kMethods.checked;
    return code;
}

const char* register_checked_vfs() {
    static sqlite3_vfs vfs = *sqlite3_vfs_find(nullptr);
    vfs.zName = "page_checksums";
    vfs.xOpen = open_checked_file;
    sqlite3_vfs_register(&vfs, 0);
    return vfs.zName;
}

}  // namespace

std::optional<std::int64_t> parse_user_version(std::string_view first_page) {
    constexpr std::size_t kOffset = 60;  // https://www.sqlite.org/fileformat.html
    PageWords page{};
    if (first_page.size() != sizeof page) return std::nullopt;
    std::memcpy(page.data(), first_page.data(), sizeof page);
    if (page.back() != checksum_of_page(page, 0)) return std::nullopt;
    std::int64_t version = 0;
    for (const char byte : first_page.substr(kOffset, 4))
        version = version * 256 + static_cast<unsigned char>(byte);
    return version;
}

const char* vfs_with_checksums() {
    static const char* const kVfsName = register_checked_vfs();
    return kVfsName;
}

}  // namespace read_model
