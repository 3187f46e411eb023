// SPDX-License-Identifier: Apache-2.0
#include "tables/import_journal.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <sstream>

#include "base/hash.hpp"
#include "client/errors.hpp"
#include "os/file.hpp"
#include "os/whole_file.hpp"

namespace tables {

using namespace client;

namespace {

constexpr std::size_t kJournalBytesMax = 512 << 20;

}  // namespace

ImportJournal::ImportJournal(std::string path, bool may_create) : path_{std::move(path)} {
    const int flags = O_RDWR | O_APPEND | O_NOFOLLOW | O_CLOEXEC | (may_create ? O_CREAT : 0);
    const int descriptor = ::open(path_.c_str(), flags, 0600);
    if (descriptor < 0 && errno == ENOENT && !may_create) return;
    if (descriptor >= 0) file_.reset(::fdopen(descriptor, "a"));
    if (!file_)
        throw UsageError{path_ + " cannot be written: " + std::strerror(errno) +
                         ". Choose another place with --result."};
    // The owner of the file could test guesses of private values against the fingerprints.
    struct stat info{};
    if (::fstat(descriptor, &info) != 0 || info.st_uid != ::geteuid())
        throw UsageError{path_ + " belongs to another user. Choose another place with --result."};
    if (::flock(descriptor, LOCK_EX | LOCK_NB) != 0)
        throw UsageError{"Another import is using " + path_ + ". Wait until it has ended."};
    std::istringstream lines{os::read_file(path_, kJournalBytesMax).value_or("")};
    for (std::string line; std::getline(lines, line);) read_line(line);
}

void ImportJournal::read_line(const std::string& line) {
    std::istringstream words{line};
    std::string first;
    words >> first;
    std::int64_t action = 0;
    for (std::string fingerprint; words >> fingerprint; ++action) {
        if (first == "forget") sent_.erase(fingerprint);
        if (base::hash_from_hex(first)) sent_[fingerprint].push_back({first, action});
    }
}

std::vector<RowReceipt> ImportJournal::find(const ImportRow& row) const {
    const auto found = sent_.find(row.fingerprint);
    return found == sent_.end() ? std::vector<RowReceipt>{} : found->second;
}

void ImportJournal::add(const std::string& transaction, const RowList& rows) {
    auto line = transaction;
    for (const auto* row : rows) line += ' ' + row->fingerprint;
    append_line(line);
}

void ImportJournal::keep_only(const std::vector<ImportRow>& rows) {
    auto others = sent_;
    for (const auto& row : rows) others.erase(row.fingerprint);
    if (others.empty()) return;
    std::string line = "forget";
    for (const auto& other : others) line += ' ' + other.first;
    append_line(line);
}

void ImportJournal::append_line(const std::string& line) {
    if (!file_) return;
    // The line break comes first, because a crash may have left an incomplete line.
    if (std::fputs(('\n' + line).c_str(), file_.get()) < 0) os::throw_errno(path_);
}

void ImportJournal::sync() {
    if (file_ && !os::sync_stream(file_.get())) os::throw_errno(path_);
}

}  // namespace tables
