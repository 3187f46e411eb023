// SPDX-License-Identifier: Apache-2.0
// The private values, deposits and reader tokens of a node, on its disk.
//
// `private.log` is the truth, and the only file that has a value.  So a backup copies one file, and
// overwriting one line deletes a value without a trace.  `private_index/` says where each line is.
// It also has the latest confirmation of each copy, which would otherwise rewrite every value four
// times a day.  A start reads only the lines behind the last save of the index.  If the index is
// lost, the node reads all lines, and asks the other members to confirm their copies again.
//
// An operator or an older program can replace the log.  So each save adds a random *seal* to the
// log, as a line that counts as erased, and the index is used only if the log has its seal.
//
// When more than half of the log is erased, a Compaction writes `private.log.new` and a second
// index.  Renaming that file commits it.  Each line then has another offset, and no seal is left.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>

#include "hash_index/index.hpp"
#include "jose/value_jwe.hpp"
#include "ledger/state.hpp"
#include "private_data/compaction.hpp"
#include "private_data/sent_log.hpp"
#include "private_data/stored_items.hpp"

namespace private_data {

inline constexpr const char* kLogFile = "private.log";
inline constexpr const char* kIndexFolder = "private_index";
inline constexpr std::string_view kSealPrefix = " seal ";
/// The name of a deleted line follows.  This line counts as erased too.
inline constexpr std::string_view kDeletionPrefix = " deleted ";

/// The key does not decrypt the log.  Nothing in the log was changed.
class WrongKey : public std::runtime_error {
  public:
    WrongKey() : runtime_error{"The key does not decrypt the private values."} {}
};

/// A file of the index was damaged, and is removed.  The next Store makes it again.
class DamagedIndex : public ledger::DamagedFile {
  public:
    explicit DamagedIndex(const std::string& path)
        : DamagedFile{"The file " + path + " is damaged. It has no values, and is made again."} {}
};

/// One thread may call it.  Changes count at once, but reach the disk only with `write`.
class Store {
  public:
    struct Options {
        std::size_t unsaved_max = 8'192;  // changes of the index, which take 2 MiB of memory
        std::function<void()> note_progress = [] {};  // is called during a long start
        /// A compaction drops the notes of deletions, so the continuous backup must get them first.
        int ticks_before_compaction = 300;
    };
    /// Throws WrongKey.  If the disk has the space, compacts the log when it has lines of the old
    /// format, or more erased lines than others.
    Store(disk::Disk& disk, std::shared_ptr<const jose::DataKeys> keys,
          jose::RandomBytes random_bytes, Options options);

    /// Other threads can read the lines of these items after `write`.
    [[nodiscard]] StoredItems items() const {
        return {index_->version(), parties_.list(), log_.file(), keys_, work_};
    }
    [[nodiscard]] const Totals& totals() const { return totals_; }
    /// A number that increases with each change of an item.
    [[nodiscard]] std::uint64_t revision() const { return revision_; }
    /// If the line is damaged, erases the item and returns nullopt.
    std::optional<Content> read_content(const Item& item);
    /// Does the same, but returns only the text.
    std::optional<std::string> read(const Item& item);
    /// How many items were lost because of damage, since the store was opened.
    [[nodiscard]] std::int64_t damaged_lines() const { return damaged_lines_; }

    /// Replaces the item with the same key, if there is one.
    void add(const Content& content) { add_all({&content, 1}); }
    /// Is faster than single calls.  If a key occurs twice, only its first content counts.
    void add_all(std::span<const Content> contents);
    /// Changes what the index says about an item, but not its line.
    void update(const Item& before, const Item& after);
    void erase(const Item& item);
    /// Also notes the deletion at the end of the log, where the continuous backup finds it.
    void erase_with_note(const Item& item);

    /// The position counts only while the log has its seal.
    void set_sent(const SentLog& sent);
    [[nodiscard]] std::uint64_t sent_bytes() const { return sent_bytes_; }
    /// How often another file has become the log, since the store was opened.
    [[nodiscard]] std::int64_t compactions() const { return compactions_; }

    /// Begins to count the values that need a copy and were received since this time.
    void count_since(std::optional<base::Time> time);
    /// With many values, the count is complete only after some ticks.
    [[nodiscard]] std::int64_t need_copy_since() const { return need_copy_since_; }
    /// Looks for damage in a part of the files, and lets the next `write` save the index or take a
    /// step of a compaction if that is due.  Call it every second.
    void tick();

    [[nodiscard]] bool has_new_lines() const { return log_.has_changes(); }
    [[nodiscard]] bool needs_write() const {
        return log_.has_changes() || is_save_due() || is_compaction_step_due_;
    }
    /// Returns when the lines are on the disk.  If the disk was full, the call can be repeated.
    /// Afterwards, only new results of `items` have items for this store.
    void write();
    /// Also saves the index, so that the next start loses no confirmation.  Drops a compaction.
    void close();

  private:
    [[nodiscard]] bool is_save_due() const;
    void count(const Item& item, std::int64_t sign);
    [[nodiscard]] std::string make_entry(const Item& item);
    void release(const Item& item);
    void erase_key(const base::Hash& key);
    void continue_count();
    void check_some_lines();

    // These are in store_files.cpp.
    [[nodiscard]] static std::unique_ptr<hash_index::Index> open_index(disk::Disk& disk,
                                                                       std::string_view name);
    [[nodiscard]] std::optional<std::uint64_t> load_mark();
    void require_key() const;
    void read_lines(std::uint64_t offset);
    [[nodiscard]] std::string convert_line(std::string line) const;
    [[nodiscard]] std::uint64_t count_erased_bytes() const;
    [[nodiscard]] bool is_mostly_erased() const;
    void begin_compaction();
    void advance_compaction(std::size_t keys_max);
    void adopt_compaction();
    void drop_compaction();
    void add_seal();
    [[nodiscard]] std::string hash_seal() const;
    void save_index(std::uint64_t indexed_bytes);
    void save();

    disk::Disk& disk_;
    std::shared_ptr<const jose::DataKeys> keys_;
    jose::RandomBytes random_bytes_;
    Options options_;
    ErasableLog log_;
    std::unique_ptr<hash_index::Index> index_;
    std::unique_ptr<hash_index::Index> spare_index_;  // it is empty, except during a compaction
    Parties parties_;
    Totals totals_;
    std::uint64_t revision_ = 0;
    StoredItems::Work work_;
    bool has_old_lines_ = false;
    Line seal_;
    bool is_sealed_ = false;  // the log has not changed since its last seal
    int ticks_since_save_ = 0;
    std::int64_t damaged_lines_ = 0;
    std::optional<base::Hash> next_checked_;
    std::uint64_t sent_bytes_ = 0;

    std::unique_ptr<Compaction> compaction_;
    int ticks_mostly_erased_ = 0;
    bool is_compaction_step_due_ = false;
    std::int64_t compactions_ = 0;

    std::optional<base::Time> since_;
    std::int64_t need_copy_since_ = 0;
    std::optional<base::Hash> next_counted_;  // nullopt if the count includes all keys
};

}  // namespace private_data
