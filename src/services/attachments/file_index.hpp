// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "attachments/file_row.hpp"
#include "read_model/sqlite.hpp"

namespace attachments {

/// The rows of all files, in SQLite.  They follow from the blocks, the folder and the answers of
/// members, so the index may be deleted.  No function reads all rows unless it says so, and a list
/// is one batch.  Not thread-safe.  Throws as read_model::Database does, also while it is closed.
class FileIndex {
  public:
    struct Total {
        std::int64_t files = 0;
        std::int64_t bytes = 0;
    };
    /// A private value that keeps a file alive.
    struct Secret {
        base::ValueId id;
        base::TorrentId file;
    };
    using Files = std::vector<FileRow>;

    void open(const std::string& path);
    /// Undoes what was not committed.
    void close() { database_.reset(); }
    [[nodiscard]] bool is_open() const { return database_.has_value(); }
    [[nodiscard]] bool was_deleted() { return database().has_moved(); }
    void begin() { database().run("BEGIN"); }
    void commit() { database().run("COMMIT"); }

    /// Empty if it was never set.
    std::string setting(std::string_view name);
    void set(std::string_view name, std::string_view value);

    std::optional<FileRow> find(const base::TorrentId& id);
    std::optional<FileRow> find_by_short_hash(std::string_view hash);
    /// Those that are known to exist come first.
    Files find_by_root(const base::Hash& root);
    /// Settles the row, and writes it.
    void put(FileRow& row, std::int64_t now);
    void erase(const FileId& file);

    Files list_due(FileKind kind, std::int64_t now);
    Files list_expired(std::int64_t now);
    std::optional<FileRow> find_oldest(FileKind kind);
    std::optional<FileRow> find_longest_unchecked();
    std::array<Total, kFileKinds> totals();
    Total unclaimed_of(const std::string& uploader);

    /// Makes the rows due that lack their file or a second copy.
    void review_incomplete();
    /// Makes the rows due that have relied on this wallet.
    void forget_keeper(const std::string& keeper);
    /// Changes all rows so that the blocks can be read again.  Private files then expire at this
    /// time unless a final block names them.
    void forget_blocks(std::int64_t expires);

    void add_secret(const Secret& secret, std::string_view digest);
    /// Makes the secrets with this digest due.
    void note_removal(std::string_view digest);
    std::vector<Secret> list_due_secrets(std::int64_t now);
    void postpone(const Secret& secret, std::int64_t due);
    /// Returns true if the file has no other secret.
    bool erase_secret(const Secret& secret);

    /// The members that have ever answered, with the ids of their stores.
    std::vector<std::pair<std::string, std::string>> list_stores();
    /// An empty id forgets the member.
    void set_store(const std::string& wallet, const std::string& store);

  private:
    read_model::Database& database();
    Files list(const char* sql, std::initializer_list<read_model::SqlValue> values);
    std::optional<FileRow> first(const char* sql,
                                 std::initializer_list<read_model::SqlValue> values);

    std::optional<read_model::Database> database_;
};

}  // namespace attachments
