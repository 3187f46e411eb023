// SPDX-License-Identifier: Apache-2.0
#include "notary/file_hashes.hpp"

#include <fcntl.h>
#include <fmt/core.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <filesystem>
#include <future>
#include <thread>

#include "api/request.hpp"
#include "base/json.hpp"
#include "base/percent.hpp"
#include "base/sha256_stream.hpp"
#include "client/errors.hpp"
#include "notary/notary_proof.hpp"
#include "os/file.hpp"
#include "text/input_limits.hpp"
#include "wallet/file.hpp"

namespace notary {

using namespace client;

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kHashPieceBytes = 256 * text::kKiB;
constexpr unsigned kHashThreadsMax = 16;

[[noreturn]] void refuse_path(const std::string& path, const std::string& why) {
    throw UsageError{show_path(path) + " cannot be read: " + why + '.'};
}

class FileLister {
  public:
    explicit FileLister(const std::vector<std::string>& ignored) {
        for (std::error_code error; const auto& path : ignored)
            ignored_.push_back(fs::weakly_canonical(path, error));
    }

    void add(const std::string& path) {
        std::error_code error;
        const auto status = fs::status(path, error);
        if (error) refuse_path(path, error.message());
        if (fs::is_regular_file(status)) return add_file(path);
        if (!fs::is_directory(status)) refuse_path(path, "it is neither a file nor a folder");
        for (folders_ = {path}; !folders_.empty();) {
            const auto folder = std::move(folders_.back());
            folders_.pop_back();
            for (fs::directory_iterator at{folder, error}; !error && at != end(at);
                 at.increment(error))
                add_entry(*at);
            if (error) refuse_path(folder, error.message());
        }
    }

    FileList take_list() {
        std::ranges::sort(list_.files);
        std::ranges::sort(list_.skipped);
        return std::move(list_);
    }

  private:
    void add_file(const std::string& path) {
        if (list_.files.size() == kBatchFilesMax)
            throw UsageError{fmt::format(
                "There are more than {} files, which is the limit. Pass fewer files or folders.",
                kBatchFilesMax)};
        list_.files.push_back(path);
    }

    void add_entry(const fs::directory_entry& entry) {
        std::error_code error;
        const auto is_same = [&](const fs::path& other) {
            return entry.path().filename() == other.filename() &&
                   fs::equivalent(entry.path(), other, error);
        };
        if (std::ranges::any_of(ignored_, is_same)) return;
        const bool is_link = entry.is_symlink(error);
        if (error) refuse_path(entry.path(), error.message());
        if (!is_link && entry.is_directory(error))
            folders_.push_back(entry.path());
        else if (!is_link && entry.is_regular_file(error))
            add_file(entry.path());
        else
            list_.skipped.push_back(entry.path());
    }

    std::vector<fs::path> ignored_;
    std::vector<fs::path> folders_;  // that are not listed yet
    FileList list_;
};

/// Returns values that differ after each write.
auto read_file_version(const os::File& file, const std::string& path) {
    struct stat info{};
    if (::fstat(file.descriptor(), &info) != 0 || !S_ISREG(info.st_mode))
        refuse_path(path, "it is no longer a file");
    return std::tuple{info.st_size, info.st_mtim.tv_sec, info.st_mtim.tv_nsec};
}

base::Hash hash_one_file(const std::string& path, std::string& buffer) try {
    // Without O_NONBLOCK, a pipe that has replaced the file would block the call.
    const os::File file{path, O_RDONLY | O_NOCTTY | O_NONBLOCK};
    const auto version = read_file_version(file, path);
    base::Sha256Stream stream;
    while (const auto got = ::read(file.descriptor(), buffer.data(), buffer.size())) {
        if (got > 0)
            stream.add({buffer.data(), static_cast<std::size_t>(got)});
        else if (errno != EINTR)
            throw std::system_error{errno, std::generic_category()};
    }
    if (read_file_version(file, path) != version)
        refuse_path(path, "it has changed meanwhile. Try again when no program writes it");
    return stream.hash();
} catch (const std::system_error& error) {
    refuse_path(path, error.code().message());
}

}  // namespace

FileList list_files(const std::vector<std::string>& paths,
                    const std::vector<std::string>& ignored) {
    FileLister lister{ignored};
    for (const auto& path : paths) lister.add(path);
    return lister.take_list();
}

std::vector<base::Hash> hash_files(const std::vector<std::string>& files) {
    std::vector<base::Hash> hashes(files.size());
    std::atomic<std::size_t> next = 0;
    const auto work = [&] {
        try {
            std::string buffer(kHashPieceBytes, '\0');
            for (auto i = next++; i < files.size(); i = next++)
                hashes[i] = hash_one_file(files[i], buffer);
        } catch (...) {
            next = files.size();  // the other threads stop, too
            throw;
        }
    };
    std::vector<std::future<void>> threads(
        std::clamp(std::thread::hardware_concurrency(), 1U, kHashThreadsMax));
    for (auto& thread : threads) thread = std::async(std::launch::async, work);
    for (auto& thread : threads) thread.get();
    return hashes;
}

std::string show_path(const std::string& path) {
    return base::is_utf8(path) && !base::has_control(path) ? path : base::percent_encode(path);
}

}  // namespace notary
