// SPDX-License-Identifier: Apache-2.0
#include "inbox/entry_files.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <filesystem>
#include <iterator>
#include <ranges>
#include <set>
#include <sstream>
#include <system_error>
#include <utility>

#include "base/base64url.hpp"
#include "base/loose_json.hpp"
#include "base/no_space.hpp"
#include "jose/gcm.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"

namespace inbox {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kEntryNonceBytes = 12;
/// A node that starts searches at most about this many old blocks for marks.
constexpr std::int64_t kUnsavedBlocksMax = 5'000;

/// Returns 0 for a damaged line.
std::int64_t read_leading_number(std::string_view line) {
    constexpr std::size_t kDigitsMax = 15;
    std::int64_t number = 0;
    std::from_chars(line.data(), line.data() + std::min(line.size(), kDigitsMax), number);
    return std::max<std::int64_t>(number, 0);
}

std::string name_file(const Entry& entry) { return "inbox." + entry.number.substr(0, 1) + ".txt"; }

std::string name_sent_file(const Entry& entry, std::int64_t index) {
    return "inbox." + entry.number + '.' + std::to_string(index) + ".file";
}

std::string seal_bytes(std::string_view bytes, const jose::Secret& key) {
    const auto nonce = os::random_bytes(kEntryNonceBytes);
    return nonce + jose::seal_gcm(key, nonce, bytes);
}

std::optional<std::string> open_bytes(std::string_view sealed, const jose::Secret& key) {
    if (sealed.size() < kEntryNonceBytes) return std::nullopt;
    return jose::open_gcm(key, sealed.substr(0, kEntryNonceBytes), sealed.substr(kEntryNonceBytes));
}

std::string seal_entry(const Entry& entry, const jose::Secret& key) {
    const auto& columns = entry.private_columns;
    const auto json = Json::object({{"collection", entry.sent.collection},
                                    {"declaration", entry.sent.declaration},
                                    {"for_owner", entry.is_for_owner},
                                    {"linked", entry.sent.linked_collection},
                                    {"linked_for_owner", entry.is_linked_for_owner},
                                    {"form", entry.sent.form},
                                    {"organisation", entry.organisation},
                                    {"private", Json::Array(columns.begin(), columns.end())},
                                    {"received", entry.received.seconds},
                                    {"secret", entry.secret},
                                    {"values", entry.sent.values},
                                    {"version", entry.sent.version}});
    return std::to_string(entry.received.seconds) + ' ' +
           base::base64url(seal_bytes(base::write_json(json), key));
}

EntryPtr open_entry(const std::string& line, const jose::Secret& key) {
    const auto bytes = base::base64url_decode(line.substr(line.find(' ') + 1)).value_or("");
    const auto json = base::parse_json(open_bytes(bytes, key).value_or(""));
    if (!json) return nullptr;
    return complete_entry(
        {NewEntry{loose::text_or_empty(*json, "collection"), loose::text_or_empty(*json, "form"),
                  loose::number_or(*json, "version", 0), loose::member_or_null(*json, "values"),
                  loose::text_or_empty(*json, "linked"),
                  loose::text_or_empty(*json, "declaration")},
         loose::list_texts(*json, "private"),
         loose::text_or_empty(*json, "secret"),
         {loose::number_or(*json, "received", 0)},
         loose::text_or_empty(*json, "organisation"),
         loose::member_or_null(*json, "for_owner") == Json{true},
         loose::member_or_null(*json, "linked_for_owner") == Json{true}});
}

}  // namespace

EntryFiles::EntryFiles(std::string home, const jose::Secret& key)
    : home_{std::move(home)}, key_{key} {
    for (const auto& file : std::filesystem::directory_iterator{home_}) {
        const std::string name = file.path().filename();
        if (!name.starts_with("inbox.")) continue;
        if (name.ends_with(".txt")) read(name);
        // An interrupted write could keep entries beyond their deletion.
        if (name.ends_with(".new")) std::filesystem::remove(file);
    }
    std::ranges::sort(entries_, {}, &Entry::received);
    delete_stray_files();
}

/// An entry that this key does not open can still need its files.
void EntryFiles::delete_stray_files() {
    if (count_unreadable() > 0) return;
    std::set<std::string> needed;
    for (const auto& entry : entries_)
        for (const auto& file : list_files(entry->sent))
            needed.insert(name_sent_file(*entry, file.index));
    for (const auto& file : std::filesystem::directory_iterator{home_})
        if (const std::string name = file.path().filename();
            name.starts_with("inbox.") && name.ends_with(".file") && !needed.contains(name))
            std::filesystem::remove(file);
}

std::optional<std::string> EntryFiles::read_sent(const Entry& entry, std::int64_t index) const {
    constexpr std::size_t kSealedBytesMax = 2 * kFileBytesMax;
    const auto sealed = os::read_file(home_ + '/' + name_sent_file(entry, index), kSealedBytesMax);
    return sealed ? open_bytes(*sealed, key_) : std::nullopt;
}

void EntryFiles::read(const std::string& name) {
    std::istringstream lines{os::read_file(home_ + '/' + name, kInboxLimit.bytes).value_or("")};
    std::string line;
    std::getline(lines, line);
    auto& file = files_[name] = {{read_leading_number(line)}};
    while (std::getline(lines, line)) {
        const auto entry = open_entry(line, key_);
        file.lines.push_back(entry ? Line{line, entry->received, entry->number}
                                   : Line{line, {read_leading_number(line)}});
        if (entry) entries_.push_back(entry);
    }
}

void EntryFiles::write(const std::string& name, File file) {
    if (file.lines.empty()) {
        std::filesystem::remove(home_ + '/' + name);
        os::sync_directory(home_);
    } else {
        auto text = std::to_string(file.checked.value) + '\n';
        for (const auto& line : file.lines) text.append(line.text).push_back('\n');
        os::write_file(home_ + '/' + name, text, 0600);
    }
    files_[name] = std::move(file);
}

EntryPtr EntryFiles::find(const std::string& number) const {
    const auto found = std::ranges::find(entries_, number, &Entry::number);
    return found == entries_.end() ? nullptr : *found;
}

std::size_t EntryFiles::count_unreadable() const {
    std::size_t lines = 0;
    for (const auto& file : files_ | std::views::values) lines += file.lines.size();
    return lines - entries_.size();
}

base::Height EntryFiles::find_checked(base::Height final) const {
    for (const auto& file : files_ | std::views::values) final = std::min(final, file.checked);
    return final;
}

void EntryFiles::add(const EntryPtr& entry, base::Height checked,
                     const std::vector<std::string>& contents) try {
    for (std::int64_t index = 0; const auto& content : contents)
        os::write_file(home_ + '/' + name_sent_file(*entry, index++), seal_bytes(content, key_),
                       0600);
    const auto name = name_file(*entry);
    File file{checked, files_[name].lines};
    file.lines.push_back({seal_entry(*entry, key_), entry->received, entry->number});
    write(name, std::move(file));
    entries_.push_back(entry);
} catch (const std::system_error&) {
    if (!contents.empty()) delete_stray_files();
    throw;
}

void EntryFiles::replace(const Entries& changed) {
    std::set<std::string> names;
    for (const auto& entry : changed) {
        auto& lines = files_.at(*names.insert(name_file(*entry)).first).lines;
        std::ranges::find(lines, entry->number, &Line::number)->text = seal_entry(*entry, key_);
        *std::ranges::find(entries_, entry->number, &Entry::number) = entry;
    }
    for (const auto& name : names) write(name, files_.at(name));
}

void EntryFiles::remove(const Filter& is_removed, base::Height checked, const Closing& closing) {
    const auto matches = [&](const Line& line) { return is_removed(line.number, line.received); };
    for (const auto& [name, file] : files_) {
        std::set<std::string> numbers;
        for (const auto& line : file.lines)
            if (matches(line)) numbers.insert(line.number);
        if (numbers.empty()) continue;
        const auto is_closed = [&](const EntryPtr& one) { return numbers.contains(one->number); };
        Entries closed;
        std::ranges::copy_if(entries_, std::back_inserter(closed), is_closed);
        try {
            note_closed(home_, closed, closing);
        } catch (const std::system_error& error) {
            // The deletion can free the space that the disk lacks.
            if (!base::is_no_space(error)) throw;
        }
        File rest{checked, file.lines};
        std::erase_if(rest.lines, matches);
        write(name, std::move(rest));
        std::erase_if(entries_, is_closed);
        for (const auto& entry : closed)
            for (const auto& sent : list_files(entry->sent))
                std::filesystem::remove(home_ + '/' + name_sent_file(*entry, sent.index));
        if (numbers.contains("")) delete_stray_files();
    }
}

void EntryFiles::save_checked(base::Height checked) {
    for (const auto& [name, file] : files_)
        if (const auto lag = checked.value - file.checked.value;
            !file.lines.empty() && (lag < 0 || lag > kUnsavedBlocksMax))
            write(name, {checked, file.lines});
}

}  // namespace inbox
