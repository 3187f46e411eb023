// SPDX-License-Identifier: Apache-2.0
#include "sheets/zip_file.hpp"

#include <zip.h>
#include <algorithm>
#include <new>

#include "archive/zip.hpp"
#include "sheets/refusals.hpp"

namespace sheets {

namespace {

using ZipSource = std::unique_ptr<zip_source_t, void (*)(zip_source_t*)>;

ZipSource make_zip_source(std::string_view bytes) {
    const void* start = bytes.empty() ? nullptr : &bytes.front();
    ZipSource source{zip_source_buffer_create(start, bytes.size(), 0, nullptr), zip_source_free};
    if (!source) throw std::bad_alloc{};
    return source;
}

/// The archive gets a reference of its own to the source.
zip_t* open_zip(const ZipSource& source, int flags) {
    zip_t* archive = zip_open_from_source(source.get(), flags, nullptr);
    if (archive != nullptr) zip_source_keep(source.get());
    return archive;
}

/// Some programs on Windows separate the folders in a name with backslashes.
zip_int64_t locate_part(zip_t* archive, std::string name) {
    std::ranges::replace(name, '\\', '/');
    const auto index = zip_name_locate(archive, name.c_str(), ZIP_FL_NOCASE);
    std::ranges::replace(name, '/', '\\');
    return index >= 0 ? index : zip_name_locate(archive, name.c_str(), ZIP_FL_NOCASE);
}

std::size_t count_signatures(std::string_view bytes, std::string_view signature) {
    std::size_t count = 0;
    for (auto at = bytes.find(signature); at != bytes.npos; at = bytes.find(signature, at + 1))
        ++count;
    return count;
}

}  // namespace

ZipReader::ZipReader(std::string_view bytes) : archive_{nullptr, zip_discard} {
    // libzip reads the whole directory, and does so for each end record that it finds.
    if (count_signatures(bytes, "PK\1\2") > kZipEntriesMax ||
        count_signatures(bytes, "PK\5\6") > kZipEntriesMax / 100)
        refuse_size(kZipEntriesMax, "parts");
    archive_.reset(open_zip(make_zip_source(bytes), ZIP_RDONLY));
    if (!archive_) refuse_damaged("its end is missing or unreadable");
}

bool ZipReader::contains(const std::string& name) const {
    return locate_part(archive_.get(), name) >= 0;
}

void ZipReader::read(const std::string& name,
                     const std::function<bool(std::string_view)>& consume) {
    zip_stat_t entry;
    if (const auto index = locate_part(archive_.get(), name);
        index < 0 ||
        zip_stat_index(archive_.get(), static_cast<zip_uint64_t>(index), 0, &entry) != 0)
        refuse_damaged("a part is missing");
    if (entry.encryption_method != ZIP_EM_NONE) refuse_encrypted();
    if (entry.size > kUnpackedBytesMax - unpacked_bytes_)
        refuse_size(kUnpackedBytesMax >> 20, "MiB when it is unpacked");
    const std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> file{
        zip_fopen_index(archive_.get(), entry.index, 0), zip_fclose};
    std::string buffer(64 << 10, '\0');
    for (auto left = entry.size;;) {
        const auto count = file ? zip_fread(file.get(), buffer.data(), buffer.size()) : -1;
        const auto size = static_cast<std::size_t>(count);
        if (count < 0 || size > left) refuse_damaged("a part cannot be unpacked");
        left -= size;
        unpacked_bytes_ += size;
        if (size == 0 || !consume({buffer.data(), size})) return;
    }
}

std::string write_zip(const std::vector<std::pair<std::string, std::string>>& files) {
    archive::Memory bytes;
    archive::ZipWriter zip{bytes};
    for (const auto& [name, content] : files) zip.add_part(name, content);
    zip.finish();
    return bytes.take();
}

}  // namespace sheets
