// SPDX-License-Identifier: Apache-2.0
#include "backup/disks.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <fstream>
#include <sstream>
#include <system_error>
#include <utility>

#include "os/file.hpp"

namespace backup {

namespace fs = std::filesystem;

namespace {

std::string read_attribute(const fs::path& path) {
    std::string line;
    std::getline(std::ifstream{path}, line);
    return line;
}

class DiskSearch {
  public:
    explicit DiskSearch(fs::path sys) : sys_{std::move(sys)} {}

    [[nodiscard]] const Disks& found() const { return found_; }

    /// Returns false if the path cannot be examined.
    bool add_path(const fs::path& path) {
        struct statx status{};
        if (::statx(AT_FDCWD, path.c_str(), 0, STATX_MNT_ID, &status) != 0) return false;
        add_device(
            sys_ / "dev/block" /
            (std::to_string(status.stx_dev_major) + ':' + std::to_string(status.stx_dev_minor)));
        if ((status.stx_mask & STATX_MNT_ID) == 0) return true;  // before Linux 5.8
        std::ifstream mounts{"/proc/self/mountinfo"};
        for (std::string line; std::getline(mounts, line);)
            if (line.starts_with(std::to_string(status.stx_mnt_id) + ' ')) add_mount(line);
        return true;
    }

    void add_mount(const std::string& line) {
        std::istringstream words{line};
        std::string word;
        std::string number;
        words >> word >> word >> number;
        if (!found_.insert("file system " + number).second) return;
        while (words && word != "-") words >> word;
        std::string type;
        std::string source;
        words >> type >> source;
        if (type == "zfs") found_.insert("pool " + source.substr(0, source.find('/')));
        std::istringstream devices{source};  // bcachefs lists several
        while (std::getline(devices, word, ':'))
            if (word.starts_with("/dev/")) add_source(word);
        while (std::getline(words, word, ','))
            if (word.starts_with("upperdir=/")) add_path(word.substr(word.find('/')));
    }

  private:
    /// The service sees no disks in /dev, so the name must do.
    void add_source(const fs::path& source) {
        std::error_code ignored;
        auto name = fs::weakly_canonical(source, ignored).filename();
        if (name.empty()) return;
        for (const auto& device : fs::directory_iterator{sys_ / "class/block", ignored})
            if (source == "/dev/mapper/" + read_attribute(device.path() / "dm/name"))
                name = device.path().filename();
        add_device(sys_ / "class/block" / name);
        for (const auto& volume : fs::directory_iterator{sys_ / "fs/btrfs", ignored})
            if (fs::exists(volume.path() / "devices" / name, ignored))
                add_devices(volume.path() / "devices");
    }

    void add_device(const fs::path& link) {
        std::error_code ignored;
        auto device = fs::weakly_canonical(link, ignored);
        if (device.empty()) device = link;
        if (fs::exists(device / "partition", ignored)) device = device.parent_path();
        if (!found_.insert(device).second) return;
        add_devices(device / "slaves");
        add_path(read_attribute(device / "loop/backing_file"));
    }

    void add_devices(const fs::path& folder) {
        std::error_code ignored;
        for (const auto& entry : fs::directory_iterator{folder, ignored}) add_device(entry.path());
    }

    fs::path sys_;
    Disks found_;
};

}  // namespace

Disks find_disks(const fs::path& path) {
    DiskSearch search{"/sys"};
    for (auto nearest = path; !search.add_path(nearest); nearest = nearest.parent_path())
        if (nearest == nearest.parent_path()) os::throw_errno(path);
    return search.found();
}

Disks find_disks_of_mount(const std::string& line, const fs::path& sys) {
    DiskSearch search{sys};
    search.add_mount(line);
    return search.found();
}

}  // namespace backup
