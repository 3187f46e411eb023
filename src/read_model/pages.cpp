// SPDX-License-Identifier: Apache-2.0
// Puts the selected records in order and cuts out one page.
//
// A page continues after the sort key and number of the last record of the previous page, so
// changes in between neither repeat nor skip other records.  In the order of a private member,
// a sort key would put a name into URLs.  `next` then names the last record and its version.  Only
// if that record has changed itself, the page begins at an offset.
#include "read_model/pages.hpp"

#include <algorithm>
#include <charconv>

#include "base/base64url.hpp"
#include "read_model/schema.hpp"
#include "read_model/terms.hpp"

namespace read_model {

using api::RecordPage;
using api::RecordQuery;

namespace {

/// A page ends early when its records have this many bytes.
constexpr std::size_t kPageBytesMax = 2 << 20;
/// Up to this number, it is faster to read and sort the selected records than to scan an index.
constexpr std::size_t kSortedInMemoryMax = 2'000;

struct Cursor {
    std::string sort_key;
    std::int64_t record = 0;
    auto operator<=>(const Cursor&) const = default;
};

std::string write_cursor(const Cursor& cursor) {
    return std::to_string(cursor.record) + '.' + base::base64url(cursor.sort_key);
}

std::optional<Cursor> parse_cursor(std::string_view text) {
    const auto dot = text.find('.');
    if (dot == text.npos) return std::nullopt;
    auto sort_key = base::base64url_decode(text.substr(dot + 1));
    std::int64_t record = -1;
    std::from_chars(text.data(), text.data() + dot, record);
    if (!sort_key || record < 0) return std::nullopt;
    return Cursor{std::move(*sort_key), record};
}

/// Receives records in order, and keeps those of the page.
class PageFiller {
  public:
    PageFiller(Database& database, std::int64_t offset, std::int64_t limit)
        : database_{database}, offset_{offset}, limit_{limit} {}

    /// Returns false when the page is complete.
    bool add(std::int64_t record, std::string_view sort_key) {
        if (offset_-- > 0) return true;
        if (std::ssize(page_.rows) == limit_ || bytes_ >= kPageBytesMax) {
            page_.next = write_cursor(last_);
            return false;
        }
        auto row =
            database_.query("SELECT key, value, height FROM latest WHERE record = ?", {record});
        if (!row.next()) throw DamagedFile{"a record is missing"};
        page_.rows.push_back({row.text(0), row.text(1), {row.integer(2)}});
        bytes_ += row.view(1).size();
        last_ = {std::string{sort_key}, record};
        return true;
    }
    RecordPage take() { return std::move(page_); }

  private:
    Database& database_;
    std::int64_t offset_;
    std::int64_t limit_;
    std::size_t bytes_ = 0;
    Cursor last_;
    RecordPage page_;
};

class PageReader {
  public:
    PageReader(const Collection& collection, const RecordQuery& query, std::optional<Cursor> after)
        : collection_{collection},
          query_{query},
          after_{std::move(after)},
          member_{collection.resolve_sort(query.sort)},
          selected_{select_records(collection, query)} {
        if (!collection.members.contains(member_)) member_.clear();
    }

    RecordPage read() {
        auto page = query_.limit == 0 ? RecordPage{} : read_rows();
        page.total = selected_
                         ? std::ssize(*selected_)
                         : database_.find_integer("SELECT count FROM collections WHERE id = ?",
                                                  {collection_.id});
        return page;
    }

  private:
    RecordPage read_rows() {
        if (collection_.is_private(member_)) return sort_private_terms();
        if (selected_ && selected_->size() <= kSortedInMemoryMax) return sort_selected();
        return scan_sort_keys();
    }

    [[nodiscard]] bool is_selected(std::int64_t record) const {
        return !selected_ || std::ranges::binary_search(*selected_, record);
    }
    [[nodiscard]] auto order() const {
        return [this](const auto& a, const auto& b) { return query_.descending ? b < a : a < b; };
    }

    RecordPage scan_sort_keys() {
        const auto start = after_.value_or(Cursor{query_.descending ? "\xff" : "", 0});
        auto row = database_.query(
            query_.descending
                ? "SELECT record, sort_key FROM sort_keys WHERE member = ? AND (sort_key, record) "
                  "< (CAST(? AS BLOB), ?) ORDER BY sort_key DESC, record DESC"
                : "SELECT record, sort_key FROM sort_keys WHERE member = ? AND (sort_key, record) "
                  "> (CAST(? AS BLOB), ?) ORDER BY sort_key, record",
            {collection_.sorted_member(member_), start.sort_key, start.record});
        PageFiller page{database_, query_.offset, query_.limit};
        while (row.next())
            if (is_selected(row.integer(0)) && !page.add(row.integer(0), row.view(1))) break;
        return page.take();
    }

    std::string read_sort_key(std::int64_t record) {
        auto row = database_.query(is_key(member_) ? "SELECT key FROM records WHERE id = ?"
                                                   : "SELECT value FROM latest WHERE record = ?",
                                   {record});
        if (!row.next()) throw DamagedFile{"a record is missing"};
        return is_key(member_) ? sort_key_of(member_, row.text(0), {})
                               : sort_key_of(parse_members(row.view(0)).find(member_));
    }

    RecordPage sort_selected() {
        std::vector<Cursor> records;
        for (const auto record : *selected_)
            if (Cursor own{read_sort_key(record), record}; !after_ || order()(*after_, own))
                records.push_back(std::move(own));
        std::ranges::sort(records, order());
        PageFiller page{database_, query_.offset, query_.limit};
        for (const auto& [sort_key, record] : records)
            if (!page.add(record, sort_key)) break;
        return page.take();
    }

    /// Stands for the private sort key of a record, as long as the record does not change.
    [[nodiscard]] std::string version_of(std::int64_t record) const {
        const auto index = static_cast<std::size_t>(record - collection_.first_record());
        return std::to_string(record) + '@' +
               std::to_string(collection_.private_terms->at(index).height.value);
    }

    using PrivateOrder = std::vector<std::pair<std::string_view, std::int64_t>>;  // key and record

    /// Returns how many of the records belong to earlier pages.
    [[nodiscard]] std::int64_t count_earlier(const PrivateOrder& records) const {
        if (!after_) return 0;
        std::int64_t record = 0;
        const auto& version = after_->sort_key;
        std::from_chars(version.data(), version.data() + version.size(), record);
        const auto last = std::ranges::find(records, record, &PrivateOrder::value_type::second);
        if (last == records.end() || version_of(record) != version) return after_->record;
        return std::ranges::count_if(records, [&](auto& other) { return !order()(*last, other); });
    }

    RecordPage sort_private_terms() {
        PrivateOrder records;
        for (auto id = collection_.first_record(); const auto& terms : *collection_.private_terms) {
            if (terms.exists && is_selected(id))
                records.emplace_back(collection_.visible(terms).sort_key(member_), id);
            ++id;
        }
        const auto clamp = [&](std::int64_t index) { return std::min(index, std::ssize(records)); };
        const auto offset = clamp(clamp(count_earlier(records)) + clamp(query_.offset));
        const auto first = records.begin() + offset;
        const auto end = records.begin() + clamp(offset + query_.limit + 1);
        std::nth_element(records.begin(), first, records.end(), order());
        std::partial_sort(first, end, records.end(), order());
        PageFiller filler{database_, 0, query_.limit};
        for (auto at = first; at != end && filler.add(at->second, "");) ++at;
        auto page = filler.take();
        if (const auto count = std::ssize(page.rows); !page.next.empty())
            page.next = write_cursor({version_of(first[count - 1].second), offset + count});
        return page;
    }

    const Collection& collection_;
    Database& database_ = collection_.database;
    const RecordQuery& query_;
    std::optional<Cursor> after_;
    std::string member_;
    std::optional<RecordIds> selected_;
};

bool passes_filters(std::string_view text, const std::vector<Filter>& filters) {
    if (filters.empty()) return true;
    const auto record = parse_members(text);
    return std::ranges::all_of(filters, [&](const Filter& filter) {
        return filter.accepts(sort_key_of(record.find(filter.member)));
    });
}

/// Earlier heights have no index.  A page therefore ends after a limited number of records, even
/// if none of them has passed the filters.
RecordPage read_earlier_page(const Collection& collection, const RecordQuery& query, Cursor after) {
    constexpr std::int64_t kScannedMax = 10'000;
    auto& database = collection.database;
    const auto keys = base::write_json(base::Json::Array(query.keys.begin(), query.keys.end()));
    auto record =
        query.keys.empty()
            ? database.query(
                  "SELECT key, id FROM records WHERE collection = ? AND key > ? ORDER BY key",
                  {collection.id, after.sort_key})
            : database.query(
                  "SELECT key, id FROM records WHERE collection = ? AND +key > ? AND key IN "
                  "(SELECT value FROM json_each(?)) ORDER BY key",
                  {collection.id, after.sort_key, keys});
    const auto filters = make_filters(database, query);
    RecordPage page;
    std::size_t bytes = 0;
    for (std::int64_t scanned = 0; query.limit > 0 && record.next(); ++scanned) {
        if (std::ssize(page.rows) == query.limit || scanned == kScannedMax ||
            bytes >= kPageBytesMax) {
            page.next = write_cursor(after);
            break;
        }
        after = {record.text(0), record.integer(1)};
        auto version =
            database.query("SELECT value, position FROM versions WHERE record = ? AND position < ? "
                           "ORDER BY position DESC",
                           {after.record, query.at->next().value * kPositionsPerBlock});
        if (!version.next() || version.view(0).empty()) continue;
        bytes += version.view(0).size();
        if (passes_filters(version.view(0), filters))
            page.rows.push_back(
                {after.sort_key, version.text(0), {version.integer(1) / kPositionsPerBlock}});
    }
    return page;
}

/// Says why the query cannot sort or filter by this member.
std::optional<std::string> refuse_member(const Collection& collection, const RecordQuery& query,
                                         const std::string& member) {
    if (!collection.members.contains(member) && collection.members.size() >= kMembersMax)
        return "Only the members that /v1/collections lists can be used to sort or filter.";
    if (!collection.is_private(member)) return std::nullopt;
    if (query.at && !collection.members.at(member).is_public)
        return '`' + member + "` is private, so it cannot filter an earlier height.";
    if (collection.private_terms != nullptr) return std::nullopt;
    return '`' + member + "` is private. To sort or filter by it, sign in and use /v1/private/" +
           query.collection + '.';
}

}  // namespace

std::expected<RecordPage, std::string> read_page(const Collection& collection,
                                                 const RecordQuery& query) {
    if (auto why = refuse_member(collection, query, collection.resolve_sort(query.sort)))
        return std::unexpected{*why};
    for (const auto& filter : query.filters)
        if (auto why = refuse_member(collection, query, filter.member))
            return std::unexpected{*why};
    const auto after = parse_cursor(query.after);
    if (!after && !query.after.empty())
        return std::unexpected{"`after` must be the value of `next` in the previous page."};
    if (query.at) return read_earlier_page(collection, query, after.value_or(Cursor{}));
    if (collection.members.empty()) return RecordPage{.total = 0};
    return PageReader{collection, query, after}.read();
}

}  // namespace read_model
