// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/published_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "registers/differences/column_renames.hpp"
#include "registers/published_view.hpp"

namespace registers {

namespace {

Sentence name_published_records(const PublishedView& view) {
    if (view.where.empty())
        return make_sentence({"view.all_records", "all records of {}"}, view.collection);
    std::vector<std::string> terms(view.where.size());
    std::ranges::transform(view.where, terms.begin(), &Condition::write_source);
    return make_sentence({"view.some_records", "the records of {} with `{}`"}, view.collection,
                         fmt::format("{}", fmt::join(terms, " && ")));
}

void announce_published_view(const PublishedView& view, ContractDifference& result) {
    result.say({"view.published",
                "The view {} can be published: anybody, without signing in, can then read {} in "
                "{}. A manager must switch it on for a node."},
               base::quote_json(view.name), fmt::format("{}", fmt::join(view.columns, ", ")),
               name_published_records(view));
    if (view.private_columns.empty()) return;
    result.say_also({"view.published_private", "This publishes the private columns {} of {}."},
                    fmt::format("{}", fmt::join(view.private_columns, ", ")), view.collection);
    result.new_readers.push_back(result.sentences.back());
}

}  // namespace

void describe_published_views(const Register& before, const Register& after,
                              ContractDifference& result) {
    auto old = before.published_views;
    const ColumnRenames names{before, after};
    for (auto& view : old) view = names.rename(std::move(view));
    const auto& views = after.published_views;
    for (const auto& view : views)
        if (!std::ranges::contains(old, view)) announce_published_view(view, result);
    for (const auto& view : old)
        if (!std::ranges::contains(views, view.name, &PublishedView::name))
            result.say({"view.unpublished", "The view {} can no longer be published."},
                       base::quote_json(view.name));
}

}  // namespace registers
