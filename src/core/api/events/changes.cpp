// SPDX-License-Identifier: Apache-2.0
#include "api/events/changes.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "api/events/event_index.hpp"
#include "api/events/event_request.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/problems.hpp"
#include "api/records/lists.hpp"
#include "api/records/old_blocks.hpp"
#include "ledger/tx.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kPositionDigits = 16;
constexpr std::size_t kChangesPerPage = 100;

ChangePosition behind_block(base::Height height, const base::BlockId& id) {
    return {height, id.hex().substr(0, kPositionDigits)};
}

/// Returns the names of the actions of a transaction, each once.
std::set<std::string> action_names_of(const chain::ExecutedBlock& block,
                                      const ledger::Receipt& receipt) {
    if (receipt.actions == 1) return {receipt.first_action};
    const auto index = static_cast<std::size_t>(&receipt - block.receipts.data());
    const auto transaction = ledger::parse_tx(block.content.entries.at(index));
    std::set<std::string> names;
    for (const auto& action : transaction->actions) names.insert(*action.find("action")->string());
    return names;
}

Json change_document(const BlockEvents::Event& event, const ChangePosition& position,
                     base::Time time, const std::set<std::string>& actions) {
    const auto& [key, value] = *event.change;
    auto document = Json::object({{"actions", Json::Array(actions.begin(), actions.end())},
                                  {"collection", key.collection},
                                  {"height", position.height.value},
                                  {"id", position.text()},
                                  {"key", key.key},
                                  {"time", time.seconds}});
    if (value) document.set("value", *base::parse_json(*value));
    if (event.receipt != nullptr) {
        document.set("transaction", event.receipt->id.hex());
        document.set("wallet", base::text(event.receipt->sender));
    }
    return document;
}

class ChangePageWriter {
  public:
    ChangePageWriter(const ChangeFilter& filter, std::size_t limit, const ChangePosition& after)
        : filter_{filter}, limit_{limit}, page_{.changes = {}, .next = after} {}

    /// Adds the changes of a block but the first `passed`.  Returns false if the page is full
    /// before the end of the block.
    bool add(const chain::ExecutedBlock& block, std::int64_t passed) {
        const auto end = behind_block(block.height(), block.id());
        const BlockEvents events{block};
        const ledger::Receipt* receipt = nullptr;
        std::set<std::string> actions;  // of `receipt`
        for (std::int64_t number = 0; const auto& event : events.all()) {
            if (event.kind != BlockEvents::Kind::record || ++number <= passed) continue;
            const auto& [key, value] = *event.change;
            if (!filter_.collections.empty() && !filter_.collections.contains(key.collection))
                continue;
            if (std::exchange(receipt, event.receipt) != event.receipt)
                actions = receipt ? action_names_of(block, *receipt) : std::set<std::string>{};
            if (!wants_any_of(actions)) continue;
            if (page_.changes.size() == limit_ || bytes_ >= kChangePageBytes) return false;
            page_.next = {end.height, end.block, number};
            page_.changes.push_back(
                {page_.next, change_document(event, page_.next, block.header().iat, actions)});
            bytes_ += key.key.size() + (value ? value->size() : 0);
        }
        page_.next = end;
        return true;
    }

    ChangePage finish(bool has_more) && {
        page_.has_more = has_more;
        return std::move(page_);
    }

  private:
    [[nodiscard]] bool wants_any_of(const std::set<std::string>& actions) const {
        return filter_.actions.empty() ||
               std::ranges::find_first_of(actions, filter_.actions) != actions.end();
    }

    const ChangeFilter& filter_;
    std::size_t limit_;
    ChangePage page_;
    std::size_t bytes_ = 0;
};

struct ChangeRequest {
    ChangePosition after = ChangePosition::start();
    ChangeFilter filter;
    std::size_t limit = kChangesPerPage;
};

/// Returns what is wrong with the parameter, if anything.
std::optional<std::string> add_change_parameter(ChangeRequest& request, const std::string& name,
                                                const std::string& value, base::Height final) {
    if (name == "after") {
        const auto after = value == "now" ? ChangePosition{final} : ChangePosition::parse(value);
        if (!after) return "`after` must be the `id` of a change, `next`, a height, start or now.";
        request.after = *after;
    } else if (name == "limit") {
        request.limit = static_cast<std::size_t>(parse_number(value).value_or(0));
        if (request.limit < 1 || request.limit > kChangesPerPageMax)
            return fmt::format("`limit` must be a number from 1 to {}.", kChangesPerPageMax);
    } else if (name == "collection") {
        request.filter.collections.insert(value);
    } else if (name == "action") {
        request.filter.actions.insert(value);
    } else {
        return "There is no parameter `" + name + "`. Use after, limit, collection or action.";
    }
    return std::nullopt;
}

/// An action of the protocol has two names with a dot between them.
bool is_name_of_action(std::string_view name) {
    const auto dot = name.find('.');
    return contract::is_name(name.substr(0, dot)) &&
           (dot == std::string_view::npos || contract::is_name(name.substr(dot + 1)));
}

}  // namespace

std::optional<ChangePosition> ChangePosition::parse(std::string_view text) {
    if (text == start().text()) return start();
    auto rest = text;
    const auto take_part = [&rest] {
        const auto part = rest.substr(0, rest.find('-'));
        rest.remove_prefix(std::min(part.size() + 1, rest.size()));
        return part;
    };
    const auto height = parse_number(take_part());
    if (!height || *height > base::kJsonIntegerMax) return std::nullopt;
    ChangePosition position{{*height}, std::string{take_part()}, parse_number(rest)};
    const bool names_block = position.block.size() == kPositionDigits &&
                             position.block.find_first_not_of("0123456789abcdef") == text.npos;
    if (position.text() != text || (!names_block && text.contains('-'))) return std::nullopt;
    return position;
}

std::string ChangePosition::text() const {
    if (*this == start()) return "start";
    return std::to_string(height.value) + (block.empty() ? "" : '-' + block) +
           (passed ? '-' + std::to_string(*passed) : "");
}

std::optional<std::string> find_mistake(const ChangeFilter& filter) {
    if (filter.collections.size() + filter.actions.size() > kEventSubjectsMax)
        return fmt::format("Name at most {} collections and actions.", kEventSubjectsMax);
    for (const auto& name : filter.collections)
        if (!contract::is_name(name)) return '`' + name + "` is not the name of a collection.";
    for (const auto& name : filter.actions)
        if (!is_name_of_action(name)) return '`' + name + "` is not the name of an action.";
    return std::nullopt;
}

std::expected<ChangePage, std::string> read_changes(const chain::ValidBlock& tip,
                                                    const ChangePosition& after,
                                                    const ChangeFilter& filter, std::size_t limit) {
    const auto final = tip.finality.final;
    if (after.height > final) return ChangePage{.changes = {}, .next = after};
    auto height = after.passed ? after.height : after.height.next();
    if (height < first_with_receipts(tip)) throw chain::BeforeSnapshot{height};
    auto begin = behind_block(after.height, tip.id_at(after.height));
    if (!after.block.empty() && after.block != begin.block)
        return std::unexpected{fmt::format(
            "The position {} is in a block that this chain does not have. It belongs to another "
            "network, or final blocks were lost or replaced.",
            after.text())};
    begin.passed = after.passed;

    ChangePageWriter page{filter, limit, begin};
    for (LimitedBlocks blocks{tip}; height <= final; height = height.next()) {
        const auto* block = blocks.read(height);
        if (block == nullptr || !page.add(*block, height == after.height ? *after.passed : 0))
            break;
    }
    return std::move(page).finish(height <= final);
}

Response list_changes(const chain::ValidBlock& tip, std::string_view query) {
    ChangeRequest request;
    auto mistake = read_parameters(query, [&](const std::string& name, const std::string& value) {
        return add_change_parameter(request, name, value, tip.finality.final);
    });
    if (mistake || (mistake = find_mistake(request.filter))) return bad_request(*mistake);
    for (const auto& name : request.filter.collections)
        if (auto refusal = refuse_unknown_collection(name, tip.state)) return std::move(*refusal);
    auto page = read_changes(tip, request.after, request.filter, request.limit);
    if (!page) return problem(kUnknownPosition, page.error());
    Json::Array changes;
    for (auto& change : page->changes) changes.push_back(std::move(change.document));
    auto document = Json::object({{"final", tip.finality.final.value},
                                  {"more", page->has_more},
                                  {"next", page->next.text()}});
    document.set("changes", std::move(changes));
    return json_response(document);
}

}  // namespace api
