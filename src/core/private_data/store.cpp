// SPDX-License-Identifier: Apache-2.0
#include "private_data/store.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "base/no_space.hpp"
#include "private_data/fields.hpp"

namespace private_data {

namespace {

/// A crash loses the confirmations of at most this many seconds.
constexpr int kTicksPerSave = 5;
constexpr std::size_t kLinesCheckedPerTick = 128;
constexpr std::size_t kItemsCountedPerTick = 32'768;
/// A compaction that removes less frees no block of the disk.
constexpr std::uint64_t kErasedBytesMin = 4'096;

}  // namespace

std::optional<std::string> Store::read(const Item& item) {
    auto content = read_content(item);
    return content ? std::optional{std::move(content->text)} : std::nullopt;
}

std::optional<Content> Store::read_content(const Item& item) {
    const auto line = log_.read(item.line);
    if (auto content = items().decrypt(item, line)) return content;
    // After a crash, the index can still have a line that was erased.
    if (!line.starts_with(' ') && !line.ends_with(' ')) ++damaged_lines_;
    erase(item);
    return std::nullopt;
}

void Store::add_all(std::span<const Content> contents) {
    if (contents.empty()) return;
    is_sealed_ = false;
    const auto nonces = random_bytes_(contents.size() * kLineNonceBytes);
    FieldReader unused_nonces{nonces};
    const auto before = items();
    std::set<base::Hash> added;
    std::vector<std::pair<base::Hash, std::string>> entries;
    for (const auto& content : contents) {
        auto item = content.describe({});
        if (!added.insert(item.key).second) continue;
        item.line = log_.append(content.encrypt(*keys_, unused_nonces.take(kLineNonceBytes)));
        if (const auto old = before.find(item.key)) erase(*old);
        entries.emplace_back(item.key, make_entry(item));
    }
    index_->put_all(std::move(entries));
}

void Store::erase_key(const base::Hash& key) {
    if (const auto old = items().find(key)) erase(*old);
}

void Store::update(const Item& before, const Item& after) {
    if (after == before) return;
    release(before);
    index_->put(after.key, make_entry(after));
}

/// Counts the item.  The caller puts the entry into the index.
std::string Store::make_entry(const Item& item) {
    count(item, 1);
    return item.encode(parties_.add_use(item.party()));
}

/// The caller erases or replaces the entry in the index.
void Store::release(const Item& item) {
    parties_.remove_use(item.party());
    count(item, -1);
}

void Store::erase(const Item& item) {
    log_.erase(item.line);
    is_sealed_ = false;
    index_->erase(item.key);
    release(item);
}

void Store::erase_with_note(const Item& item) {
    const auto name = log_.read({item.line.offset, kNameDigits});
    if (name.find_first_not_of("0123456789abcdef") == name.npos)
        log_.append(std::string{kDeletionPrefix} + name);
    erase(item);
}

void Store::count(const Item& item, std::int64_t sign) {
    ++revision_;
    if (compaction_) compaction_->note_change(item.key);
    totals_.add(item, sign);
    if (item.needs_copy && since_ && item.received >= *since_ &&
        (!next_counted_ || item.key < *next_counted_))
        need_copy_since_ += sign;
}

void Store::set_sent(const SentLog& sent) {
    const Line seal{sent.seal_offset, sent.seal.size()};
    const bool fits = !sent.seal.empty() && seal.offset + seal.length <= log_.size() &&
                      log_.read(seal) == sent.seal;
    sent_bytes_ = fits ? sent.bytes : 0;
}

void Store::count_since(std::optional<base::Time> time) {
    if (std::exchange(since_, time) == time) return;
    need_copy_since_ = 0;
    next_counted_ = time && totals_.need_copy > 0 ? std::optional{base::Hash{}} : std::nullopt;
    continue_count();
}

void Store::continue_count() {
    constexpr std::size_t kPart = 1'024;
    for (std::size_t done = 0; next_counted_ && done < kItemsCountedPerTick; done += kPart)
        for (const auto& item : items().list(next_counted_, kPart))
            if (item.needs_copy && item.received >= *since_) ++need_copy_since_;
}

void Store::check_some_lines() {
    for (const auto& item : items().list(next_checked_, kLinesCheckedPerTick)) read(item);
}

void Store::tick() {
    ticks_since_save_ = std::min(ticks_since_save_ + 1, kTicksPerSave);
    continue_count();
    check_some_lines();
    index_->check_next_part();
    const bool is_wanted = is_mostly_erased() && count_erased_bytes() >= kErasedBytesMin;
    ticks_mostly_erased_ = is_wanted && !compaction_ ? ticks_mostly_erased_ + 1 : 0;
    is_compaction_step_due_ =
        compaction_ || ticks_mostly_erased_ >= options_.ticks_before_compaction;
}

bool Store::is_save_due() const {
    return index_->unsaved() > 0 &&
           (ticks_since_save_ == kTicksPerSave || index_->unsaved() >= options_.unsaved_max);
}

void Store::write() {
    // The new lines need the space more than a compaction does.
    if (compaction_ && !base::write_if_space([this] { log_.write(); })) drop_compaction();
    log_.write();
    const bool takes_step = std::exchange(is_compaction_step_due_, false);
    if (takes_step && !compaction_) begin_compaction();
    if (compaction_) advance_compaction(takes_step ? (options_.unsaved_max / 4) + 1 : 0);
    if (is_save_due()) save();
}

void Store::close() {
    if (compaction_) drop_compaction();
    log_.write();
    if (index_->unsaved() > 0) save();
}

}  // namespace private_data
