// SPDX-License-Identifier: Apache-2.0
#include "inbox/entry.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "inbox/mark.hpp"
#include "text/search.hpp"

namespace inbox {

EntryPtr complete_entry(Entry entry) {
    entry.number = derive_number(entry.secret);
    entry.bytes = base::write_json(entry.sent.values).size();
    entry.words.clear();
    text::append_search_words(entry.number, entry.words);
    for (const auto& member : base::loose::members_or_none(entry.sent.values)) {
        const auto& value = member.value.members() != nullptr
                                ? base::loose::member_or_null(member.value, "name")
                                : member.value;
        text::append_search_words(value.string() ? *value.string() : base::write_json(value),
                                  entry.words);
    }
    return std::make_shared<const Entry>(std::move(entry));
}

base::Json SentFile::to_json() const {
    return base::Json::object({{"index", index}, {"name", name}, {"size", size}, {"type", type}});
}

std::vector<SentFile> list_files(const NewEntry& sent) {
    namespace loose = base::loose;
    std::vector<SentFile> files;
    for (const auto& [path, value] : loose::members_or_none(sent.values))
        if (value.members() != nullptr)
            files.push_back(
                {path, loose::number_or(value, "index", 0), loose::text_or_empty(value, "name"),
                 loose::text_or_empty(value, "type"), loose::number_or(value, "size", 0)});
    return files;
}

std::int64_t weigh_files(const NewEntry& sent) {
    std::int64_t weight = 0;
    for (const auto& file : list_files(sent)) weight += weigh_file(file.size);
    return weight;
}

std::vector<EntryPart> list_parts(const Entry& entry) {
    std::vector<EntryPart> parts{
        {.collection = entry.sent.collection, .is_for_owner = entry.is_for_owner}};
    for (const auto& [path, value] : base::loose::members_or_none(entry.sent.values)) {
        const auto dot = path.find('.');
        if (dot != std::string::npos && parts.size() == 1)
            parts.push_back({.collection = entry.sent.linked_collection,
                             .reference = path.substr(0, dot),
                             .is_for_owner = entry.is_linked_for_owner});
        auto& part = dot == std::string::npos ? parts.front() : parts.back();
        const auto column = path.substr(dot + 1);
        part.values.set(column, value);
        if (std::ranges::contains(entry.private_columns, path))
            part.private_columns.push_back(column);
    }
    return parts;
}

base::Time find_expiry(base::Time received) {
    return {received.seconds + kDaysKept * 24 * 60 * 60};
}

bool is_full(const Entries& entries, const NewEntry& sample) {
    Usage all{entries.size(), 0};
    Usage form;
    for (const auto& entry : entries) {
        all.bytes += entry->bytes;
        if (entry->sent.form != sample.form || entry->sent.collection != sample.collection)
            continue;
        ++form.entries;
        form.bytes += entry->bytes;
    }
    const auto reaches = [](Usage used, Usage limit) {
        return used.entries >= limit.entries || used.bytes >= limit.bytes;
    };
    return reaches(all, kInboxLimit) || reaches(form, kFormLimit);
}

}  // namespace inbox
