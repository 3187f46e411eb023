// SPDX-License-Identifier: Apache-2.0
#include "inbox/entry.hpp"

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
    for (const auto& [name, value] : base::loose::members_or_none(entry.sent.values))
        text::append_search_words(value.string() ? *value.string() : base::write_json(value),
                                  entry.words);
    return std::make_shared<const Entry>(std::move(entry));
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
