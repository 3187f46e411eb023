// SPDX-License-Identifier: Apache-2.0
#include "client/files/earlier_output.hpp"

#include <filesystem>

#include "base/base64url.hpp"
#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"

namespace client {

namespace {

/// Returns what all files of one kind have in common.
std::string identify_output(std::string_view start) {
    const auto take_until = [start](char end) { return start.substr(0, start.find(end)); };
    // The first entry of a ZIP file: its method and date, which are fixed in ours, and its name.
    constexpr std::size_t kFixedBytes = 14;
    constexpr std::size_t kNameOffset = 30;
    if (start.starts_with("PK\3\4") && start.size() > kNameOffset)
        return std::string{start.substr(0, kFixedBytes)}.append(
            start.substr(kNameOffset, start.find('.', kNameOffset) - kNameOffset));
    if (const auto header = base::base64url_decode(take_until('.')))
        if (const auto json = base::parse_json(*header); json && json->find("typ") != nullptr)
            return base::loose::text_or_empty(*json, "typ");
    return std::string{take_until(start.starts_with('{') ? ':' : '\n')};
}

/// Returns an empty text if nothing would be lost at `path`.
std::string read_output_start(const std::string& path) {
    if (!std::filesystem::is_regular_file(path)) return {};
    return std::string{InputFile{path}.read_piece(kOutputStartBytes)};
}

/// Its separator is that of the imported file.
bool is_import_result(std::string_view start) {
    const auto header = start.substr(0, 64);
    return header.contains("result") && header.contains("message") &&
           header.contains("transaction");
}

}  // namespace

bool may_replace_with_import_result(const std::string& path) {
    const auto old = read_output_start(path);
    return old.empty() || is_import_result(old);
}

bool may_replace(const std::string& path, std::string_view start) {
    namespace fs = std::filesystem;
    const auto old = read_output_start(path);
    if (old.empty()) return true;
    // A table can have got other columns.  Spreadsheet programs make no file that others cannot
    // read.
    constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
    if (start.starts_with(kByteOrderMark) && old.starts_with(kByteOrderMark) &&
        !is_import_result(old) &&
        fs::status(path).permissions() == (fs::perms::owner_read | fs::perms::owner_write))
        return true;
    return identify_output(old) == identify_output(start);
}

void write_output(const std::string& path, std::string_view text) {
    if (!may_replace(path, text))
        throw UsageError{path + " exists, and this command has not written it. Choose another "
                                "name, or delete the file."};
    write_text(path, text);
}

}  // namespace client
