// SPDX-License-Identifier: Apache-2.0
#include "sheets/zip_file.hpp"

#include <zip.h>
#include <algorithm>
#include <stdexcept>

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
    const auto check = [](bool is_done) {
        if (!is_done) throw std::runtime_error{"libzip cannot write the workbook."};
    };
    const auto output = make_zip_source({});
    std::unique_ptr<zip_t, void (*)(zip_t*)> archive{open_zip(output, ZIP_TRUNCATE), zip_discard};
    check(archive != nullptr);
    for (const auto& [name, content] : files) {
        const auto source = make_zip_source(content);
        const auto added = zip_file_add(archive.get(), name.c_str(), source.get(), 0);
        check(added >= 0);
        zip_source_keep(source.get());
        const auto index = static_cast<zip_uint64_t>(added);
        constexpr zip_uint16_t kFirstDayOf1980 = 1 << 5 | 1;  // equal rows give equal bytes
        check(zip_file_set_dostime(archive.get(), index, 0, kFirstDayOf1980, 0) == 0);
        check(zip_set_file_compression(archive.get(), index, ZIP_CM_DEFLATE, 3) == 0);
    }
    zip_t* const closing = archive.release();
    if (zip_close(closing) != 0) archive.reset(closing);
    zip_stat_t written;
    check(!archive && zip_source_stat(output.get(), &written) == 0);
    std::string bytes(written.size, '\0');
    check(zip_source_open(output.get()) == 0);
    check(std::cmp_equal(zip_source_read(output.get(), bytes.data(), bytes.size()), bytes.size()));
    return bytes;
}

}  // namespace sheets
