// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/published_difference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "registers/published_view.hpp"
#include "registers/table.hpp"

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

/// Returns true if the column `to` reads the stored values of the column `from`, and no others.
bool is_plain_rename(const Table& before, const Table& after, const std::string& from,
                     const std::string& to) {
    const bool was_used = std::ranges::count(before.members, to) > 0 ||
                          std::ranges::count(before.removed, to) > 0 ||
                          before.current_name(to) != to;
    auto names = before.stored_names(from);
    names.push_back(to);
    return !was_used && std::ranges::is_permutation(names, after.stored_names(to));
}

void rename_published_column(PublishedView& view, const std::string& from, const std::string& to) {
    std::ranges::replace(view.columns, from, to);
    std::ranges::replace(view.private_columns, from, to);
    if (view.shown_inputs.erase(from) > 0) view.shown_inputs.insert(to);
    if (view.tested_inputs.erase(from) > 0) view.tested_inputs.insert(to);
    for (Json& condition : view.where)
        if (condition.find("member") != nullptr &&
            loose::text_or_empty(condition, "member") == from)
            condition.set("member", to);
    if (view.sort == from) view.sort = to;
    if (view.sort == '-' + from) view.sort = '-' + to;
}

/// Returns the views of `before`, with the names that their columns have in `after`.
std::vector<PublishedView> list_renamed_views(const Json& before, const Json& after) {
    auto views = list_published_views(before);
    for (auto& view : views) {
        const auto old = Table::parse(find_collection_entry(before, view.collection));
        const auto now = Table::parse(find_collection_entry(after, view.collection));
        for (const auto& from : old.members)
            if (const auto to = now.current_name(from); is_plain_rename(old, now, from, to))
                rename_published_column(view, from, to);
    }
    return views;
}

}  // namespace

void describe_published_views(const Json& before, const Json& after, ContractDifference& result) {
    const auto old = list_renamed_views(before, after);
    const auto views = list_published_views(after);
    for (const auto& view : views)
        if (std::ranges::count(old, view) == 0) announce_published_view(view, result);
    for (const auto& view : old) {
        if (std::ranges::count(views, view.name, &PublishedView::name) == 0)
            result.say({"view.unpublished", "The view {} can no longer be published."},
                       base::quote_json(view.name));
        else if (!result.sentences.empty())  // otherwise the caller says that nothing differs
            result.say({"view.switched_off",
                        "This version switches the published view {} off, until a manager "
                        "switches it on again."},
                       base::quote_json(view.name));
    }
}

}  // namespace registers
