// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/records/record_changes.hpp"

#include <algorithm>

#include "client/changes/change_log.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "contract/contract.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using base::Json;

namespace {

/// Texts remain JSON, so that one with a line break cannot look like another change.
std::string show_changed_value(const Json& value) {
    const Json* reason = value.find("...");
    if (!reason || !reason->string() || value.members()->size() != 1)
        return base::write_json(value);
    const auto text = base::write_json(*reason);
    return '(' + text.substr(1, text.size() - 2) + ')';
}

void print_changed_member(const std::string& name, const Json* before, const Json* after) {
    auto shown = after ? show_changed_value(*after) : "(removed)";
    if (before && before->find("...") && shown == "[]") shown = "(erased)";
    print("  " + (contract::is_name(name) ? name : base::quote_json(name)) + ": " +
          (before ? show_changed_value(*before) + " → " : "") + shown);
}

bool has_record_members(const Json& record) { return record.members() && !record.find("..."); }

}  // namespace

const char* RecordChange::verb() const {
    if (!after) return "deleted";
    return before ? "changed" : "created";
}

void RecordChange::print_members() const {
    if (!after) return;
    const auto old = before.value_or(Json::object());
    if (!has_record_members(*after) || !has_record_members(old))
        return print_changed_member("value", before ? &old : nullptr, &*after);
    for (const auto& [name, value] : *after->members())
        if (const Json* earlier = old.find(name);
            !earlier || *earlier != value || std::ranges::count(changed, name) > 0)
            print_changed_member(name, earlier, &value);
    for (const auto& [name, value] : *old.members())
        if (!after->find(name)) print_changed_member(name, &value, nullptr);
}

std::string describe_version_author(const Json& version) {
    if (!version.find("wallet")) return "the protocol";
    const auto actions = client::join(client::list_action_names(version));
    return client::describe_author(version) +
           (version.find("organisation") ? " of " + client::text_of(version, "organisation") : "") +
           (actions.empty() ? "" : " with " + actions);
}

// No line of a member begins with a capital letter.
void print_reasons(const Json& version) {
    for (const auto& reason : client::list_reasons(version))
        print("  Reason: " + show_changed_value(reason));
    if (const auto approvals = client::describe_approvals(version); !approvals.empty())
        print("  Approval: " + approvals);
}

}  // namespace programs
