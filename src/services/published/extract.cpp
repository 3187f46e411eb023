// SPDX-License-Identifier: Apache-2.0
#include "published/extract.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

#include "api/records/private_values.hpp"
#include "api/records/record_filters.hpp"
#include "contract/file_schema.hpp"
#include "published/pictures.hpp"
#include "published/published_table.hpp"
#include "read_model/filters.hpp"
#include "read_model/sqlite.hpp"
#include "read_model/terms.hpp"
#include "registers/cell.hpp"
#include "registers/table.hpp"

namespace published {

using base::Json;

namespace {

/// Each query has a budget of cells for derived columns.
constexpr std::int64_t kRecordsPerQuery = 1'000;

/// A search finds a choice by its labels in all languages.
void append_choice_labels(const registers::Column& column, const Json& value, std::string& words) {
    if (value.string() == nullptr) return;
    const auto choice =
        std::ranges::find(column.choices, *value.string(), &registers::Choice::value);
    if (choice == column.choices.end()) return;
    for (const auto& label : choice->labels.by_language | std::views::values)
        read_model::append_words(label, words);
}

class ExtractMaker {
  public:
    ExtractMaker(const Publication& publication, api::Queries& queries, const engine::View& node,
                 const std::shared_ptr<api::ReadNotes>& reads)
        : view_{publication.view},
          address_{publication.name.path()},
          queries_{queries},
          today_{publication.contract->utc_offset.day_of(node.now)},
          table_{view_, queries, node, reads},
          listed_{table_.listed()},
          reader_{table_.reader()} {
        extract_.table.is_declared = true;
        for (const auto& path : view_.columns) {
            const auto& shown = publication.find_column(view_.list_steps(path).back());
            const bool is_file = contract::read_file_limits(shown.schema).has_value();
            if (is_file) extract_.picture_columns.insert(path);
            extract_.table.columns.push_back(
                {.name = path,
                 .type = {.kind = is_file ? &registers::kTextType : shown.type.kind},
                 .choices = shown.choices});
        }
    }

    ExtractOrError run() && {
        const auto derived = api::bind_conditions(view_.list_conditions(true), {today_});
        if (!derived || std::ranges::any_of(*derived, api::is_link) ||
            reader_.rights().rules().empty())
            return std::unexpected{"This node cannot apply the conditions of the view."};
        for (const auto& filter : *derived)
            derived_filters_.push_back(
                read_model::make_plain_filter(filter, listed_.type_of(filter.column).kind));
        auto query = make_query();
        do {
            const auto page = queries_.list_records(query);
            if (!page) return std::unexpected{page.error().detail};
            if (auto error = add_page(*page)) return std::unexpected{std::move(*error)};
            query.after = page->next;
        } while (!query.after.empty());
        std::ranges::sort(extract_.rows, {}, &Row::sort_keys);
        return std::move(extract_);
    }

  private:
    /// The filters only save work.  The reader decides about each record.
    [[nodiscard]] api::RecordQuery make_query() const {
        api::RecordQuery query{.collection = view_.collection, .limit = kRecordsPerQuery};
        for (const auto& filter : reader_.rights().rules().front().filters)
            if (!listed_.type_of(filter.column).is_private) query.filters.push_back(filter);
        if (view_.derived.empty()) return query;
        query.today = today_;
        query.find_reader = [this](const std::string& collection) {
            return collection == view_.collection ? &reader_ : nullptr;
        };
        return query;
    }

    /// A formula without a result meets no condition.
    [[nodiscard]] bool passes_derived(const Json& results) const {
        return std::ranges::all_of(derived_filters_, [&](const read_model::SortKeyFilter& filter) {
            const Json* result = results.find(filter.member);
            return result != nullptr && registers::read_derived_cell(*result) &&
                   filter.passes(results, listed_);
        });
    }

    std::optional<std::string> add_page(const api::RecordPage& page) {
        if (page.total > kRecordsMax)
            return fmt::format("The node would have to read {} records for this view; the limit is "
                               "{}. Add a condition on a public column.",
                               page.total.value(), kRecordsMax);
        for (const auto& record : page.rows) {
            const ledger::RecordKey key{view_.collection, record.key};
            if (passes_derived(record.derived) && reader_.publishes(key))
                add_row(table_.read_values(record));
            if (bytes_ > kExtractBytesMax)
                return "The view has more than 16 MiB. Publish fewer columns, or add a condition.";
        }
        return std::nullopt;
    }

    /// Returns the value of its cell.
    Json add_picture(const Json& file) {
        const auto picture = read_picture(file);
        if (!picture) return {};
        const auto root = base::hex(picture->root);
        extract_.pictures.try_emplace(root, *picture);
        return address_ + '/' + root;
    }

    /// A stranger does not learn why a value is missing.  A view that begins with a file is a
    /// gallery, and has only the records with a picture.
    void add_row(PublishedTable::Values values) {
        const auto& first = view_.columns.front();
        if (extract_.picture_columns.contains(first) && !read_picture(values[first])) return;
        Row row;
        for (const auto& column : extract_.table.columns) {
            const bool is_picture = extract_.picture_columns.contains(column.name);
            Json& value = row.values.emplace_back(is_picture ? add_picture(values[column.name])
                                                             : values[column.name]);
            // Only a description that no compiler has made can publish a list or an object.
            if (value.array() != nullptr || value.members() != nullptr) value = Json{};
            row.sort_keys.push_back(read_model::sort_key_of(&value, column.type.kind));
            if (!is_picture) read_model::append_words(value, row.words);
            append_choice_labels(column, value, row.words);
            bytes_ += column.name.size() + std::size(R"("":)") + base::write_json(value).size();
        }
        row.words += ' ';
        extract_.rows.push_back(std::move(row));
    }

    const registers::PublishedView& view_;
    std::string address_;
    api::Queries& queries_;
    std::int64_t today_;
    PublishedTable table_;
    const registers::Table& listed_;
    const api::PrivateReader& reader_;
    std::vector<read_model::SortKeyFilter> derived_filters_;
    Extract extract_;
    std::size_t bytes_ = 0;
};

}  // namespace

ExtractOrError make_extract(const Publication& publication, api::Queries& queries,
                            const engine::View& node,
                            const std::shared_ptr<api::ReadNotes>& reads) try {
    return ExtractMaker{publication, queries, node, reads}.run();
} catch (const read_model::TimeExceeded&) {
    return std::unexpected{
        "The node needs too much time to read this view. Add a condition on a public column."};
}

}  // namespace published
