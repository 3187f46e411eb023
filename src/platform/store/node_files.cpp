// SPDX-License-Identifier: Apache-2.0
#include "store/node_files.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <ranges>
#include <utility>

namespace store {

namespace {

// Tests check that only the owner can read a secret file.
#define NODE_FILE(names, secrecy, copying, restore, full, content) \
    NodeFile{names, Copying::copying, AfterRestore::restore, OnFullDisk::full},
constexpr std::array kNodeFiles{
#include "store/node_files.def"
};
#undef NODE_FILE

std::vector<HomeEntry> list_patterns() {
    std::vector<HomeEntry> patterns;
    for (const auto& row : kNodeFiles)
        for (auto& name : row.list_names()) patterns.push_back({std::move(name), &row});
    return patterns;
}

}  // namespace

std::vector<std::string> NodeFile::list_names() const {
    std::vector<std::string> list;
    for (const auto name : std::views::split(names, ' '))
        list.emplace_back(name.begin(), name.end());
    return list;
}

std::span<const NodeFile> list_node_files() { return kNodeFiles; }

const NodeFile* find_node_file(std::string_view path) {
    static const auto kPatterns = list_patterns();
    if (path.contains('\0')) return nullptr;
    const std::string file{path};
    const auto folder = file.substr(0, file.find('/') + 1);
    for (const auto& [pattern, row] : kPatterns) {
        const auto& name = pattern.ends_with('/') ? folder : file;
        if (::fnmatch(pattern.c_str(), name.c_str(), FNM_PATHNAME) == 0) return row;
    }
    return nullptr;
}

std::vector<HomeEntry> list_home(const std::string& home) {
    std::vector<HomeEntry> entries;
    for (const auto& entry : std::filesystem::directory_iterator{home}) {
        std::error_code is_gone;
        auto name = entry.path().filename().string() + (entry.is_directory(is_gone) ? "/" : "");
        if (const auto* row = find_node_file(name)) entries.push_back({std::move(name), row});
    }
    std::ranges::sort(entries, {}, &HomeEntry::name);
    return entries;
}

}  // namespace store
