// SPDX-License-Identifier: Apache-2.0
// How a Store opens its files, and keeps the index in step with the log.
#include <algorithm>
#include <utility>

#include "base/no_space.hpp"
#include "private_data/old_lines.hpp"
#include "private_data/store.hpp"

namespace private_data {

using base::Json;

namespace {

constexpr const char* kNewLogFile = "private.log.new";

Json json_of(std::uint64_t number) { return static_cast<std::int64_t>(number); }

}  // namespace

Store::Store(disk::Disk& disk, std::shared_ptr<const jose::DataKeys> keys,
             jose::RandomBytes random_bytes, Options options)
    : disk_{disk},
      keys_{std::move(keys)},
      random_bytes_{std::move(random_bytes)},
      options_{std::move(options)},
      log_{disk, kLogFile},
      index_{open_index(disk, "items")},
      spare_index_{open_index(disk, "other")} {
    // Each compaction exchanges the two.
    if (index_->mark().empty() && !spare_index_->mark().empty()) std::swap(index_, spare_index_);
    drop_compaction();
    const auto indexed_bytes = load_mark();
    if (!indexed_bytes) {
        require_key();
        index_->clear();
    }
    read_lines(indexed_bytes.value_or(0));
    check_some_lines();
    log_.write();
    if (has_old_lines_ || is_mostly_erased()) begin_compaction();
    while (compaction_) {
        advance_compaction(options_.unsaved_max);
        options_.note_progress();
    }
}

std::unique_ptr<hash_index::Index> Store::open_index(disk::Disk& disk, std::string_view name) {
    const auto on_damage = [&disk](const std::string& path) {
        disk.remove(path);
        throw DamagedIndex{path};
    };
    disk.create_folder(kIndexFolder);
    // The index of data format 1 is larger than the new one, so even a full disk gets the space.
    for (const auto& file : disk.list(kIndexFolder))
        if (file.starts_with("run-")) disk.remove(disk::join(kIndexFolder, file));
    for (;;) {
        try {
            return std::make_unique<hash_index::Index>(
                disk, ledger::DamageReporter{disk::join(kIndexFolder, name), on_damage},
                Item::kEncodedBytes);
        } catch (const DamagedIndex&) {  // The runs before this one are still of use.
        }
    }
}

/// Returns how many bytes of the log the index covers, or nullopt if it belongs to another log.
std::optional<std::uint64_t> Store::load_mark() {
    const auto mark = base::parse_json(index_->mark());
    if (!mark) return std::nullopt;
    const auto number = [&](const char* name) {
        return static_cast<std::uint64_t>(*mark->find(name)->integer());
    };
    seal_ = {number("seal_offset"), number("seal_length")};
    if (std::max(seal_.end(), number("indexed")) > log_.size() ||
        *mark->find("seal") != Json{hash_seal()})
        return std::nullopt;
    has_old_lines_ = *mark->find("old_lines")->boolean();
    parties_ = Parties::from_json(*mark->find("parties"));
    totals_ = Totals::from_json(*mark->find("totals"));
    return number("indexed");
}

/// The hash includes the key, so that an index that fits also proves the key.
std::string Store::hash_seal() const {
    return base::hex(base::sha256_of({log_.read(seal_), keys_->store.bytes}));
}

void Store::require_key() const {
    constexpr int kSampleLines = 1'000;
    int intact = 0;
    int unreadable = 0;
    log_.for_each(0, [&](const Line&, std::string_view text) {
        // A power failure can leave zeros in a new line, and spaces in an erased one.  Such a line
        // says nothing about the key.
        if (!text.contains('\0') && std::ranges::count(text, ' ') == 1)
            ++(Content::decrypt(text, *keys_) ? intact : unreadable);
        options_.note_progress();
        return intact + unreadable < kSampleLines;
    });
    if (unreadable > intact) throw WrongKey{};
}

void Store::read_lines(std::uint64_t offset) {
    const auto end = log_.for_each(offset, [this](const Line&, std::string_view) {
        options_.note_progress();
        return true;
    });
    log_.truncate(end);
    log_.for_each(offset, [&](const Line& line, std::string_view text) {
        if (text.starts_with(kSealPrefix) || text.starts_with(kDeletionPrefix) ||
            text.find_first_not_of(' ') == text.npos)
            return true;
        const auto content = Content::decrypt(text, *keys_);
        if (content && content->kind) {
            const auto item = content->describe(line);
            erase_key(item.key);
            index_->put(item.key, make_entry(item));
            if (is_old_line(text)) has_old_lines_ = true;
        } else {
            if (!content && !text.starts_with(' ') && !text.ends_with(' ')) ++damaged_lines_;
            log_.erase(line);
        }
        if (index_->unsaved() >= options_.unsaved_max) {
            add_seal();
            save_index(line.end());
        }
        options_.note_progress();
        return line.end() < end;
    });
}

std::string Store::convert_line(std::string line) const {
    const auto content = is_old_line(line) ? decrypt_old_line(line, *keys_) : std::nullopt;
    return content && content->kind ? content->encrypt(*keys_, random_bytes_(kLineNonceBytes))
                                    : std::move(line);
}

std::uint64_t Store::count_erased_bytes() const {
    return log_.size() - std::min(log_.size(), static_cast<std::uint64_t>(totals_.bytes));
}

bool Store::is_mostly_erased() const { return 2 * count_erased_bytes() > log_.size(); }

/// Does nothing if the disk lacks the space.  The new index and its merges need some too.
void Store::begin_compaction() {
    ticks_mostly_erased_ = 0;
    if (disk_.free_bytes() <= 3 * static_cast<std::uint64_t>(totals_.bytes)) return;
    base::write_if_space(
        [this] { compaction_ = std::make_unique<Compaction>(disk_, kNewLogFile, *spare_index_); });
}

/// Requires: the log has no changes that wait.  A full disk ends the compaction.
void Store::advance_compaction(std::size_t keys_max) {
    const auto read_line = [this](const Item& item) { return convert_line(log_.read(item.line)); };
    const bool has_space = base::write_if_space([&] {
        compaction_->advance(items(), read_line, keys_max);
        if (compaction_->is_complete())
            disk_.rename(kNewLogFile, kLogFile);
        else if (spare_index_->unsaved() >= options_.unsaved_max)
            spare_index_->save("");  // without a mark, so no start uses it
    });
    if (!has_space)
        drop_compaction();
    else if (compaction_->is_complete())
        adopt_compaction();
}

/// Until its last save, a crash makes the next start read all lines.
void Store::adopt_compaction() {
    log_ = ErasableLog{disk_, kLogFile};
    parties_ = compaction_->parties();
    totals_ = compaction_->totals();
    std::swap(index_, spare_index_);
    is_sealed_ = has_old_lines_ = false;
    sent_bytes_ = 0;
    ++compactions_;
    drop_compaction();
    base::write_if_space([this] { save(); });
}

void Store::drop_compaction() {
    compaction_.reset();
    is_compaction_step_due_ = false;
    disk_.remove(kNewLogFile);
    spare_index_->clear();
}

void Store::add_seal() {
    constexpr std::size_t kSealBytes = 12;
    if (!std::exchange(is_sealed_, true))
        seal_ = log_.append(std::string{kSealPrefix} + base::hex(random_bytes_(kSealBytes)));
    log_.write();
}

void Store::save_index(std::uint64_t indexed_bytes) {
    index_->save(base::write_json(Json::object({{"indexed", json_of(indexed_bytes)},
                                                {"old_lines", has_old_lines_},
                                                {"parties", parties_.to_json()},
                                                {"seal", hash_seal()},
                                                {"seal_length", json_of(seal_.length)},
                                                {"seal_offset", json_of(seal_.offset)},
                                                {"totals", totals_.to_json()}})));
}

void Store::save() {
    ticks_since_save_ = 0;
    add_seal();
    save_index(log_.size());
}

}  // namespace private_data
