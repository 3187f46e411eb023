// SPDX-License-Identifier: Apache-2.0
#include "client/files/local_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>

#include "base/sha256_stream.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"

namespace client {

using base::Json;

namespace {

constexpr std::size_t kFileNameBytesMax = 255;
constexpr std::string_view kTypeSuffix = ";type=";

bool is_control_byte(char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }

std::string lower_ascii(std::string_view text) {
    std::string lower{text};
    for (char& c : lower) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return lower;
}

std::int64_t find_regular_size(const std::string& path) {
    std::error_code error;
    // Opening a pipe would wait for its writer.
    if (std::filesystem::is_other(path, error) || path == "-")
        throw UsageError{path + " is not a regular file. Save its content in one first."};
    if (InputFile{path}.read_piece(1).empty())
        throw RefusedError{path + " is empty, so it cannot be attached."};
    return static_cast<std::int64_t>(std::filesystem::file_size(path));
}

}  // namespace

LocalFile LocalFile::inspect(std::string_view argument, const contract::FileLimits& limits,
                             const std::string& field) {
    const auto suffix = argument.rfind(kTypeSuffix);
    const std::string path{argument.substr(0, suffix)};
    if (path.empty()) throw UsageError{"Write the path of a file after " + field + "=@."};
    const auto name = std::filesystem::path{path}.filename().string();
    LocalFile file{path, name,
                   suffix == std::string_view::npos
                       ? guess_media_type(name)
                       : lower_ascii(argument.substr(suffix + kTypeSuffix.size())),
                   find_regular_size(path), limits.is_private};
    if (!base::is_utf8(name) || std::ranges::any_of(name, is_control_byte))
        throw RefusedError{"The name of the file for " + field +
                           " is not UTF-8, or has a control character. Rename the file."};
    if (std::ranges::count(file.media_type, '/') != 1 ||
        !std::ranges::all_of(file.media_type, [](char c) { return c > ' ' && c <= '~'; }))
        throw UsageError{"A media type such as application/pdf must follow ;type=."};
    if (file.size > limits.bytes_max)
        throw RefusedError{fmt::format("{} has {} bytes, but the limit of {} is {}.", path,
                                       file.size, field,
                                       contract::write_exact_size(limits.bytes_max))};
    if (!limits.allows(file.media_type))
        throw RefusedError{fmt::format("{} has the media type {}, but {} takes only {}. If it has "
                                       "another type, write '{}=@{};type=TYPE'.",
                                       path, file.media_type, field,
                                       fmt::join(limits.media_types, " or "), field, path)};
    return file;
}

Json LocalFile::make_placeholder(const std::string& root, const std::string& sha256) const {
    auto value = Json::object({{"name", name}, {"sha256", sha256}, {"type", media_type}});
    if (is_private) value = Json::object({{contract::kFileSecretMember, value}});
    value.set(contract::kFileRootMember, root);
    value.set("size", size);
    return value;
}

std::string LocalFile::compute_sha256() const {
    const InputFile input{path};
    base::Sha256Stream hash;
    for (std::string piece; !(piece = input.read_piece(text::kMiB)).empty();) hash.add(piece);
    return base::hex(hash.hash());
}

std::string guess_media_type(std::string_view name) {
    static const std::map<std::string, std::string> kTypes{
        {".avif", "image/avif"},
        {".bmp", "image/bmp"},
        {".csv", "text/csv"},
        {".doc", "application/msword"},
        {".docx", "application/vnd.openxmlformats-officedocument.wordprocessingml.document"},
        {".eml", "message/rfc822"},
        {".gif", "image/gif"},
        {".gz", "application/gzip"},
        {".heic", "image/heic"},
        {".heif", "image/heif"},
        {".hif", "image/heif"},
        {".htm", "text/html"},
        {".html", "text/html"},
        {".jfif", "image/jpeg"},
        {".jpe", "image/jpeg"},
        {".jpeg", "image/jpeg"},
        {".jpg", "image/jpeg"},
        {".json", "application/json"},
        {".jxl", "image/jxl"},
        {".md", "text/markdown"},
        {".mov", "video/quicktime"},
        {".mp3", "audio/mpeg"},
        {".mp4", "video/mp4"},
        {".odp", "application/vnd.oasis.opendocument.presentation"},
        {".ods", "application/vnd.oasis.opendocument.spreadsheet"},
        {".odt", "application/vnd.oasis.opendocument.text"},
        {".pdf", "application/pdf"},
        {".png", "image/png"},
        {".pptx", "application/vnd.openxmlformats-officedocument.presentationml.presentation"},
        {".svg", "image/svg+xml"},
        {".tif", "image/tiff"},
        {".tiff", "image/tiff"},
        {".txt", "text/plain"},
        {".wav", "audio/wav"},
        {".webm", "video/webm"},
        {".webp", "image/webp"},
        {".xls", "application/vnd.ms-excel"},
        {".xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"},
        {".xml", "text/xml"},
        {".zip", "application/zip"}};
    const auto found = kTypes.find(lower_ascii(std::filesystem::path{name}.extension().string()));
    return found == kTypes.end() ? "application/octet-stream" : found->second;
}

std::string make_safe_file_name(std::string_view name) {
    if (name.empty() || name.size() > kFileNameBytesMax) return "file";
    std::string safe{name};
    std::ranges::replace_if(
        safe, [](char c) { return c == '/' || c == '\\' || is_control_byte(c); }, '_');
    if (safe.front() == '.' || safe.front() == '-') safe.front() = '_';
    return safe;
}

}  // namespace client
