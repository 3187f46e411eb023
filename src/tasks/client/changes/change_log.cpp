// SPDX-License-Identifier: Apache-2.0
#include "client/changes/change_log.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/changes/as_of.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/private_values.hpp"
#include "client/records.hpp"

namespace client {

using base::Json;

namespace {

constexpr std::int64_t kChangesPerRequest = 1'000;

std::string write_change_log_query(const ChangeLogSelection& selection) {
    const auto limit = std::min(selection.limit.value_or(kChangesPerRequest), kChangesPerRequest);
    auto query = "?limit=" + std::to_string(limit) + write_zone_parameter(selection.zone);
    const auto add = [&query](const std::string& name, const std::string& value) {
        if (!value.empty()) query += '&' + name + '=' + base::percent_encode(value);
    };
    for (const auto& name : selection.collections) add("collection", name);
    add("from", selection.from);
    add("until", selection.until);
    add("wallet", selection.wallet);
    add("organisation", selection.organisation);
    add("action", selection.action);
    return query;
}

class ChangeLogPages {
  public:
    ChangeLogPages(const Node& node, const ChangeLogSelection& selection)
        : node_{node},
          form_{std::string{"&emptied=true&compact=true"} +
                (selection.needs_unchanged ? "" : "&only_changed=true")},
          keeps_digests_{selection.keeps_digests} {
        for (const auto& collection : request_collections(node))
            collections_[collection->name] = collection;
    }

    /// It shares no member with `add_notes` and `reveal`, so it may run beside them.
    Json request(const std::string& query) { return request_either(query + form_); }

    void add_notes(const RowsAnswer& answer) {
        const Json& page = answer.document;
        summary.zone = read_zone(page);
        if (answer.values.has_undelivered()) summary.notes.insert(kUndeliveredValuesNote);
        if (const auto* unreadable = page.find("unreadable"))
            for (const auto& member : members_of(*unreadable))
                summary.notes.insert("The private values in " + member.name + " are not shown. " +
                                     text_of(*unreadable, member.name));
        if (page.find("begins_at") != nullptr)
            summary.notes.insert(
                fmt::format("The changes up to block {} are missing. The node has "
                            "started from a snapshot and is still validating them.",
                            number_of(page, "begins_at")));
    }

    Json reveal(const RowsAnswer& page, const Json& item) {
        auto& collection = collections_[text_of(item, "collection")];
        if (!collection) collection = make_bare_table(text_of(item, "collection"));
        const auto open = [&](const std::string& name, const Json& value) {
            if (keeps_digests_) return value;
            if (name != "before" && name != "after") return page.values.reveal(value);
            const Json& states =
                base::loose::member_or_null(base::loose::member_or_null(item, "cells"), name);
            return page.read_cells(*collection, states, value).to_record();
        };
        Json::Object change;
        change.reserve(members_of(item).size());
        for (const auto& [name, value] : members_of(item))
            if (name != "cells") change.push_back({name, open(name, value)});
        return Json::object_of(std::move(change)).value();
    }

    ChangeLogSummary summary;
    std::string login_note;  // why it could not sign in

  private:
    Json request_either(const std::string& query) {
        const auto private_path = "/v1/change-log/private" + query;
        if (is_signed_in_) return node_.get_signed_in(private_path);
        auto page = node_.get("/v1/change-log" + query);
        const auto& changes = list_of(page, "changes");
        const auto sealed = std::ranges::find_if(changes, has_digests);
        if (sealed == changes.end() || keeps_digests_ || std::exchange(has_tried_, true))
            return page;
        login_note = try_private_request(text_of(*sealed, "collection"),
                                         [&] { page = node_.get_signed_in(private_path); });
        is_signed_in_ = login_note.empty();
        return page;
    }

    const Node& node_;
    std::string form_;  // the parameters that each request has
    bool keeps_digests_;
    bool has_tried_ = false;  // to sign in
    bool is_signed_in_ = false;
    std::map<std::string, registers::SharedTable> collections_;
};

}  // namespace

ChangeLogSummary read_change_log(
    const Node& node, const ChangeLogSelection& selection,
    const std::function<void(Json change, lang::UtcOffset zone)>& visit) {
    ChangeLogPages pages{node, selection};
    auto left = selection.limit.value_or(INT64_MAX);
    const auto request = [&](const std::string& after) {
        return pages.request(write_change_log_query(selection) + after);
    };
    const auto use = [&](Json& answer) {
        RowsAnswer page{std::move(answer)};
        pages.add_notes(page);
        for (const auto& change : list_of(page.document, "changes")) {
            visit(pages.reveal(page, change), pages.summary.zone);
            if (--left == 0) break;
        }
        answer = std::move(page.document);
        return left != 0;
    };
    for_each_page(request, use,
                  selection.reads_ahead && !selection.limit && node.transport().is_thread_safe());
    if (!pages.login_note.empty()) pages.summary.notes.insert(pages.login_note);
    return pages.summary;
}

const char* name_kind_of_change(const Json& change) {
    if (change.find("erased") != nullptr) return "erased";
    if (change.find("after") == nullptr) return "deleted";
    return change.find("before") != nullptr ? "changed" : "created";
}

std::string describe_author(const Json& author) {
    return fmt::format("{} ({}{})",
                       author.find("name") != nullptr ? text_of(author, "name") : "a wallet",
                       text_of(author, "wallet").substr(0, 8),
                       author.find("held") != nullptr ? ", signed by the organisation's node" : "");
}

std::vector<std::string> list_action_names(const Json& change) {
    std::vector<std::string> names;
    for (const auto& action : list_of(change, "actions"))
        if (auto name = text_of(action, "name"); std::ranges::count(names, name) == 0)
            names.push_back(std::move(name));
    return names;
}

Json::Array list_reasons(const Json& change) {
    Json::Array reasons;
    for (const auto& action : list_of(change, "actions"))
        if (const auto* reason = action.find("reason");
            reason != nullptr && !std::ranges::contains(reasons, *reason))
            reasons.push_back(*reason);
    return reasons;
}

std::string describe_approvals(const Json& change) {
    if (change.find("proposer") == nullptr) return {};
    std::vector<std::string> names;
    for (const auto& admin : list_of(change, "approvals")) names.push_back(describe_author(admin));
    return "proposed by " + describe_author(member_of(change, "proposer")) + ", approved by " +
           join(names);
}

}  // namespace client
