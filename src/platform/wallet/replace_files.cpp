// SPDX-License-Identifier: Apache-2.0
#include "wallet/replace_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>

#include "base/hash.hpp"
#include "base/json.hpp"
#include "os/file.hpp"
#include "wallet/error.hpp"
#include "wallet/file.hpp"

namespace wallet {

namespace {

namespace fs = std::filesystem;
using base::Json;

constexpr const char* kJournalName = "keys.journal";
constexpr const char* kUnfinishedName = ".keys.new";
constexpr std::size_t kJournalBytesMax = 256 * 1024;

/// The journal of a directory.  Only one process at a time has such an object.
class Journal {
  public:
    explicit Journal(const fs::path& folder)
        : folder_{folder}, directory_{os::lock_directory(folder, os::LockMode::exclusive)} {
        fs::remove(folder_ / kUnfinishedName);
    }

    void commit(const std::vector<Replacement>& files) const {
        Json::Array journal;
        for (const auto& file : files) {
            const auto old_hash = base::hex(base::sha256(file.old_text));
            if (hash_file(file.name) != old_hash)
                throw Error{"Another process has changed " + (folder_ / file.name).string() +
                            ". No file was replaced. Try again."};
            journal.push_back(
                Json::object({{"name", file.name}, {"new", file.new_text}, {"old", old_hash}}));
        }
        write(kJournalName, base::write_json(journal), files.front().name);
    }

    void apply() const {
        const auto path = folder_ / kJournalName;
        if (!fs::exists(path)) return;
        const auto journal = base::parse_json(read_file(path, kJournalBytesMax));
        if (!journal || journal->array() == nullptr ||
            !std::ranges::all_of(*journal->array(), is_entry))
            throw Error{path.string() + " is damaged. Delete it. Each key file then has either its "
                                        "old or its new passphrase."};
        for (const auto& entry : *journal->array()) {
            const auto& name = *entry.find("name")->string();
            const auto& text = *entry.find("new")->string();
            if (hash_file(name) != *entry.find("old")->string()) continue;
            if (!text.empty())
                write(name, text, name);
            else if (fs::remove(folder_ / name))
                check(directory_.sync());
        }
        fs::remove(path);
        check(directory_.sync());
    }

  private:
    static bool is_entry(const Json& entry) {
        if (!base::has_members(entry, {"name", "new", "old"})) return false;
        for (const auto& member : *entry.members())
            if (member.value.string() == nullptr) return false;
        const auto& name = *entry.find("name")->string();
        return (name.ends_with(".jwe") || name == "backup.key") && !name.contains('/');
    }

    [[nodiscard]] std::string hash_file(const std::string& name) const {
        if (!fs::exists(folder_ / name)) return base::hex(base::sha256(""));
        return base::hex(base::sha256(read_file(folder_ / name, kJournalBytesMax)));
    }

    /// The file gets the owner of `model`, so that a service can read what root has changed.  If
    /// `model` does not exist, it gets the owner of the directory.
    void write(const std::string& name, std::string_view text, const std::string& model) const {
        const os::File file{folder_ / kUnfinishedName, O_WRONLY | O_CREAT | O_EXCL, 0600};
        if (geteuid() == 0) {
            struct stat old{};
            if (lstat((folder_ / model).c_str(), &old) != 0)
                check(fstat(directory_.descriptor(), &old) == 0);
            check(fchown(file.descriptor(), old.st_uid, old.st_gid) == 0);
        }
        os::write_all(file, text);
        check(file.sync());
        fs::rename(folder_ / kUnfinishedName, folder_ / name);
        check(directory_.sync());
    }

    void check(bool has_succeeded) const {
        if (!has_succeeded)
            throw std::system_error{errno, std::generic_category(),
                                    "Cannot replace the key files in " + folder_.string()};
    }

    fs::path folder_;
    os::File directory_;
};

}  // namespace

void replace_files(const fs::path& folder, const std::vector<Replacement>& files) {
    if (files.empty()) return;
    const Journal journal{folder};
    journal.apply();
    journal.commit(files);
    journal.apply();
}

void finish_replacement(const fs::path& folder) {
    if (fs::exists(folder / kJournalName) || fs::exists(folder / kUnfinishedName))
        Journal{folder}.apply();
}

}  // namespace wallet
