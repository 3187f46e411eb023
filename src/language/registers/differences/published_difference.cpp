// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/published_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "registers/differences/column_renames.hpp"
#include "registers/published_view.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

/// Writes it as a source does.
std::string write_published_condition(const Json& condition) {
    static const std::map<std::string, std::string> kSigns{
        {"eq", "=="}, {"ne", "!="}, {"lt", "<"}, {"le", "<="}, {"gt", ">"}, {"ge", ">="}};
    const auto member = loose::text_or_empty(condition, "member");
    const auto op = loose::text_or_empty(condition, "op");
    const Json& value = loose::member_or_null(condition, "value");
    if (op == "empty" && value.boolean() != nullptr)
        return fmt::format("{}exists({})", *value.boolean() ? "!" : "", member);
    auto operand = loose::text_or_empty(condition, "variable");
    if (operand.empty())
        operand = base::write_json(value);
    else if (const auto days = loose::number_or(condition, "days", 0); days != 0)
        operand += fmt::format(" {} {} days", days < 0 ? '-' : '+', std::abs(days));
    return fmt::format("{} {} {}", member, kSigns.contains(op) ? kSigns.at(op) : op, operand);
}

Sentence name_published_records(const PublishedView& view) {
    if (view.where.empty())
        return make_sentence({"view.all_records", "all records of {}"}, view.collection);
    std::vector<std::string> terms(view.where.size());
    std::ranges::transform(view.where, terms.begin(), write_published_condition);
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

void describe_published_views(const Json& before, const Json& after, ContractDifference& result) {
    auto old = list_published_views(before);
    const ColumnRenames names{before, after};
    for (auto& view : old) view = names.rename(std::move(view));
    const auto views = list_published_views(after);
    for (const auto& view : views)
        if (std::ranges::count(old, view) == 0) announce_published_view(view, result);
    for (const auto& view : old)
        if (std::ranges::count(views, view.name, &PublishedView::name) == 0)
            result.say({"view.unpublished", "The view {} can no longer be published."},
                       base::quote_json(view.name));
}

}  // namespace registers
