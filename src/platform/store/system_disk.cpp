// SPDX-License-Identifier: Apache-2.0
#include "store/system_disk.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "base/assert.hpp"
#include "os/file.hpp"
#include "store/disk_progress.hpp"

namespace store {

namespace {

[[noreturn]] void throw_disk_error(const std::string& path, int error = errno) {
    if (error == ENOSPC || error == EDQUOT) throw disk::NoSpace{path};
    throw std::system_error{error, std::generic_category(), path};
}

/// For errors after which the content of a file is unknown.  No destructor may write anything.
[[noreturn]] void exit_after_disk_error(const std::string& path) {
    constexpr int kMachineFailure = 3;
    const auto reason = std::generic_category().message(errno);
    std::fprintf(stderr,
                 "%s could not be written to the disk: %s. The node has stopped, because the data "
                 "may be lost. Check the disk, restart the machine, and start the node again.\n",
                 path.c_str(), reason.c_str());
    ::_exit(kMachineFailure);
}

class SystemFile final : public disk::File {
  public:
    /// Takes the result of `try_open`.
    SystemFile(os::File file, const std::string& path) : file_{std::move(file)} {
        if (!file_.is_open()) throw_disk_error(path);
        path_ = path;
        count_disk_progress();
    }

    [[nodiscard]] std::uint64_t size() const override {
        struct stat info{};
        if (::fstat(file_.descriptor(), &info) != 0) throw_disk_error(path_);
        count_disk_progress();  // each read and each append begins here
        return static_cast<std::uint64_t>(info.st_size);
    }

    [[nodiscard]] std::string read_at(std::uint64_t offset, std::size_t count) const override {
        // Asking for the size would take as long as a short read itself.
        constexpr std::size_t kShortReadBytes = 4'096;
        if (count > kShortReadBytes || offset > INT64_MAX - kShortReadBytes) {
            const auto end = size();
            count = std::min(count, end - std::min(offset, end));
        }
        std::string bytes(count, '\0');
        for (std::size_t at = 0; at < bytes.size();) {
            const auto read = ::pread(file_.descriptor(), &bytes[at], bytes.size() - at,
                                      static_cast<off_t>(offset + at));
            if (read < 0 && errno == EINTR) continue;
            if (read < 0) throw_disk_error(path_);
            if (read == 0) bytes.resize(at);
            at += static_cast<std::size_t>(read);
        }
        return bytes;
    }

    [[nodiscard]] disk::Mapping map(std::uint64_t bytes_max, disk::Access access) const override {
        const auto length = std::max<std::size_t>(bytes_max, 1);
        void* data = ::mmap(nullptr, length, PROT_READ, MAP_SHARED, file_.descriptor(), 0);
        if (data == MAP_FAILED) throw_disk_error(path_);
        ::madvise(data, length, access == disk::Access::random ? MADV_RANDOM : MADV_SEQUENTIAL);
        return {static_cast<char*>(data), [length](char* begin) { ::munmap(begin, length); }};
    }

    void append(std::string_view bytes) override {
        const auto old_size = size();
        const int error = write_at(old_size, bytes);
        if (error == 0) return;
        if (size() != old_size &&
            ::ftruncate(file_.descriptor(), static_cast<off_t>(old_size)) != 0)
            exit_after_disk_error(path_);
        throw_disk_error(path_, error);
    }

    void overwrite(std::uint64_t offset, std::string_view bytes) override {
        if (const int error = write_at(offset, bytes); error != 0) throw_disk_error(path_, error);
    }

    void truncate(std::uint64_t size) override {
        if (::ftruncate(file_.descriptor(), static_cast<off_t>(size)) != 0) throw_disk_error(path_);
    }

    void sync() override {
        if (!file_.sync_data()) exit_after_disk_error(path_);
        count_disk_progress();
    }

  private:
    /// Returns the number of the error, or 0.
    [[nodiscard]] int write_at(std::uint64_t offset, std::string_view bytes) const {
        for (auto at = static_cast<off_t>(offset); !bytes.empty();) {
            const auto written = ::pwrite(file_.descriptor(), bytes.data(), bytes.size(), at);
            if (written < 0 && errno == EINTR) continue;
            if (written < 0) return errno;
            at += written;
            bytes.remove_prefix(static_cast<std::size_t>(written));
        }
        return 0;
    }

    os::File file_;
    std::string path_;
};

}  // namespace

std::unique_ptr<disk::File> SystemDisk::open(const std::string& path) {
    const auto name = full(path);
    auto file = os::File::try_open(name, O_RDWR);
    if (!file.is_open() && errno == ENOENT) return nullptr;
    return std::make_unique<SystemFile>(std::move(file), name);
}

std::unique_ptr<disk::File> SystemDisk::create(const std::string& path) {
    const auto name = full(path);
    // Truncating the old file instead would end the process when a thread reads its mapping.
    if (::unlink(name.c_str()) != 0 && errno != ENOENT) throw_disk_error(name);
    auto file = os::File::try_open(name, O_RDWR | O_CREAT | O_EXCL, 0644);
    return std::make_unique<SystemFile>(std::move(file), name);
}

void SystemDisk::rename(const std::string& from, const std::string& to) {
    const auto name = full(from);
    if (::rename(name.c_str(), full(to).c_str()) != 0) throw_disk_error(name);
}

bool SystemDisk::link(const std::string& from, const std::string& to) {
    return ::link(full(from).c_str(), full(to).c_str()) == 0;
}

void SystemDisk::remove(const std::string& path) {
    JOT_ASSERT(!path.empty());
    std::filesystem::remove_all(full(path));
    count_disk_progress();
}

bool SystemDisk::exists(const std::string& path) const {
    return std::filesystem::exists(full(path));
}

void SystemDisk::create_folder(const std::string& path) {
    if (path.empty()) return;
    create_folder(disk::folder_of(path));
    const auto name = full(path);
    if (::mkdir(name.c_str(), 0755) != 0 && errno != EEXIST) throw_disk_error(name);
    // A killed process may have created the folder without syncing its name.
    sync_folder(disk::folder_of(path));
}

std::vector<std::string> SystemDisk::list(const std::string& folder) const {
    std::vector<std::string> names;
    if (!std::filesystem::is_directory(full(folder))) return names;
    for (const auto& entry : std::filesystem::directory_iterator{full(folder)})
        names.push_back(entry.path().filename().string());
    std::ranges::sort(names);
    return names;
}

void SystemDisk::sync_folder(const std::string& folder) {
    const auto name = full(folder);
    const auto file = os::File::try_open(name, O_RDONLY | O_DIRECTORY);
    if (!file.is_open()) throw_disk_error(name);
    if (!file.sync()) exit_after_disk_error(name);
    count_disk_progress();
}

std::uint64_t SystemDisk::free_bytes() const { return std::filesystem::space(root_).available; }

}  // namespace store
