// SPDX-License-Identifier: Apache-2.0
#include "disk/memory_disk.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "base/assert.hpp"
#include "disk/memory_content.hpp"

namespace disk {

class MemoryDisk::OpenFile final : public File {
  public:
    OpenFile(MemoryDisk& disk, const std::string& path)
        : disk_{disk}, path_{path}, content_{disk.names_.at(path)} {
        if (!content_)
            throw std::system_error{std::make_error_code(std::errc::is_a_directory), path};
    }

    [[nodiscard]] std::uint64_t size() const override { return content_->bytes().size(); }
    [[nodiscard]] std::string read_at(std::uint64_t offset, std::size_t count) const override {
        return content_->bytes().substr(std::min(offset, size()), count);
    }
    [[nodiscard]] Mapping map(std::uint64_t bytes_max, Access /*access*/) const override {
        return content_->map(bytes_max, disk_.growth_max_);
    }
    void append(std::string_view bytes) override {
        disk_.count_write();
        if (bytes.size() > disk_.free_bytes()) throw NoSpace{path_};
        content_->write(size(), bytes);
    }
    void overwrite(std::uint64_t offset, std::string_view bytes) override {
        JOT_ASSERT(offset + bytes.size() <= size());
        disk_.count_write();
        content_->write(offset, bytes);
    }
    void truncate(std::uint64_t size) override {
        disk_.count_write();
        content_->truncate(size);
    }
    void sync() override {
        disk_.count_write();
        content_->sync();
    }

  private:
    MemoryDisk& disk_;
    std::string path_;
    std::shared_ptr<MemoryContent> content_;
};

void MemoryDisk::FolderChange::apply_to(Names& names) const {
    names.erase(removed);
    // All paths in a folder lie in this range, because '0' follows '/'.
    names.erase(names.lower_bound(removed + '/'), names.lower_bound(removed + '0'));
    if (!added.empty()) names[added] = content;
}

std::unique_ptr<File> MemoryDisk::open(const std::string& path) {
    if (!exists(path)) return nullptr;
    return std::make_unique<OpenFile>(*this, path);
}

std::unique_ptr<File> MemoryDisk::create(const std::string& path) {
    require(folder_of(path));
    if (open(path)) remove(path);
    count_write();
    change_folder({"", path, std::make_shared<MemoryContent>()});
    return open(path);
}

void MemoryDisk::rename(const std::string& from, const std::string& to) {
    require(from);
    require(folder_of(to));
    count_write();
    const auto content = names_.at(from);
    JOT_ASSERT(content != nullptr);
    if (folder_of(from) == folder_of(to)) return change_folder({from, to, content});
    change_folder({"", to, content});
    change_folder({from, "", nullptr});
}

bool MemoryDisk::link(const std::string& from, const std::string& to) {
    if (!exists(from) || exists(to) || !exists(folder_of(to))) return false;
    count_write();
    change_folder({"", to, names_.at(from)});
    return true;
}

void MemoryDisk::remove(const std::string& path) {
    JOT_ASSERT(!path.empty());
    if (!exists(path)) return;
    for (const auto& name : list(path)) remove(join(path, name));
    count_write();
    change_folder({path, "", nullptr});
}

bool MemoryDisk::exists(const std::string& path) const {
    return path.empty() || names_.contains(path);
}

void MemoryDisk::create_folder(const std::string& path) {
    if (path.empty()) return;
    create_folder(folder_of(path));
    if (!exists(path)) {
        count_write();
        change_folder({"", path, nullptr});
    }
    sync_folder(folder_of(path));
}

std::vector<std::string> MemoryDisk::list(const std::string& folder) const {
    std::vector<std::string> names;
    const auto prefix = join(folder, "");
    for (auto it = names_.lower_bound(prefix); it != names_.end() && it->first.starts_with(prefix);
         ++it)
        if (folder_of(it->first) == folder) names.push_back(it->first.substr(prefix.size()));
    return names;
}

void MemoryDisk::sync_folder(const std::string& folder) {
    require(folder);
    count_write();
    for (const auto& change : std::exchange(unsynced_[folder], {})) {
        change.apply_to(synced_names_);
        if (change.removed.empty()) continue;
        // A later folder of the same name must not get the changes of a removed one.
        std::erase_if(unsynced_, [&](const auto& entry) {
            return (entry.first + '/').starts_with(change.removed + '/');
        });
    }
}

std::uint64_t MemoryDisk::free_bytes() const {
    if (!capacity_) return std::uint64_t{1} << 50U;
    return *capacity_ - std::min(*capacity_, used_bytes());
}

void MemoryDisk::restart(const Random& random) {
    for (const auto& [folder, changes] : std::exchange(unsynced_, {})) {
        if (!folder.empty() && !synced_names_.contains(folder)) continue;
        for (const auto& change : changes)
            if (random(2) == 1) change.apply_to(synced_names_);
    }
    names_ = synced_names_;
    for (const auto& [path, content] : names_)
        if (content) content->lose_unsynced(random);
    writes_max_.reset();
}

std::uint64_t MemoryDisk::used_bytes() const {
    std::uint64_t bytes = 0;
    std::set<const MemoryContent*> counted;  // a file can have two names
    for (const auto& [path, content] : names_)
        if (content && counted.insert(content.get()).second) bytes += content->bytes().size();
    return bytes;
}

std::vector<std::string> MemoryDisk::files() const {
    std::vector<std::string> paths;
    for (const auto& [path, content] : names_)
        if (content) paths.push_back(path);
    return paths;
}

void MemoryDisk::damage(const std::string& path, std::uint64_t offset) {
    names_.at(path)->damage(offset);
}

void MemoryDisk::count_write() {
    if (writes_ == writes_max_) throw PowerCut{};
    ++writes_;
}

void MemoryDisk::require(const std::string& path) const {
    if (!exists(path))
        throw std::system_error{std::make_error_code(std::errc::no_such_file_or_directory), path};
}

void MemoryDisk::change_folder(FolderChange change) {
    change.apply_to(names_);
    auto& changes = unsynced_[folder_of(change.added.empty() ? change.removed : change.added)];
    changes.push_back(std::move(change));
}

}  // namespace disk
