// SPDX-License-Identifier: Apache-2.0
#include "store/small_file.hpp"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "base/no_space.hpp"
#include "disk/disk.hpp"
#include "os/file.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"
#include "store/node_files.hpp"

namespace store {

namespace {

namespace fs = std::filesystem;

/// A file can grow by this much on a full disk, as it does when a manager withdraws an acceptance.
constexpr std::size_t kSpareGrowthBytes = 32 << 10;

std::array<fs::path, 2> name_spares(const fs::path& file) {
    const auto stem = (file.parent_path() / "spare" / file.filename()).string();
    return {stem + ".1", stem + ".2"};
}

std::size_t measure_or_zero(const fs::path& file) {
    std::error_code is_missing;
    const auto bytes = fs::file_size(file, is_missing);
    return is_missing ? 0 : bytes;
}

os::File open_spare(const fs::path& spare) {
    return {spare, O_WRONLY | O_CREAT | O_NOFOLLOW, 0600};
}

void reserve_spares(const fs::path& file, std::size_t bytes) {
    for (const auto& spare : name_spares(file)) {
        create_data_dir(spare.parent_path());
        if (!open_spare(spare).reserve(bytes + kSpareGrowthBytes)) throw disk::NoSpace{file};
    }
}

/// Returns those that are not the file itself.
std::vector<fs::path> list_unused_spares(const fs::path& file) {
    std::vector<fs::path> unused;
    for (const auto& spare : name_spares(file))
        if (std::error_code is_missing; !fs::equivalent(spare, file, is_missing))
            unused.push_back(spare);
    return unused;
}

void overwrite_spare(const fs::path& spare, std::string text) {
    text.resize(std::max(text.size(), measure_or_zero(spare)), '\n');
    const auto lock =
        os::lock_directory(spare.parent_path().parent_path(), os::LockMode::exclusive);
    const auto file = open_spare(spare);
    os::write_all(file, text, spare);
    if (!file.sync()) os::throw_errno(spare);
}

void link_spare(const fs::path& file, std::string_view text) {
    const auto unused = list_unused_spares(file);
    if (unused.empty() || !fs::exists(unused.front())) throw disk::NoSpace{file};
    const auto& spare = unused.front();
    overwrite_spare(spare, std::string{text});
    const auto link = spare.string() + ".new";
    fs::remove(link);
    fs::create_hard_link(spare, link);
    fs::rename(link, file);
    os::sync_directory(file.parent_path());
}

/// An earlier text can have the address of a person who has ended their subscription.
void blank_unused_spares(const fs::path& file) {
    for (const auto& spare : list_unused_spares(file)) {
        const auto text = os::read_file(spare, measure_or_zero(spare)).value_or("");
        if (text.find_first_not_of('\n') != text.npos) overwrite_spare(spare, "");
    }
}

}  // namespace

void write_small_file(const std::string& path, std::string_view text) {
    const auto* row = find_node_file(fs::path{path}.filename().string());
    if (row == nullptr || row->on_full_disk != OnFullDisk::spare)
        return os::write_file(path, text, 0600);
    const bool has_space = base::write_if_space([&] {
        reserve_spares(path, text.size());  // first, so that the file never outgrows them
        os::write_file(path, text, 0600);
    });
    if (!has_space) link_spare(path, text);
    base::write_if_space([&] { blank_unused_spares(path); });
}

void prepare_spare_files(const std::string& home) {
    for (const auto& row : list_node_files()) {
        if (row.on_full_disk != OnFullDisk::spare) continue;
        const auto file = fs::path{home} / row.names;
        base::write_if_space([&] { reserve_spares(file, measure_or_zero(file)); });
    }
}

}  // namespace store
