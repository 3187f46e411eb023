// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/records/record_changes.hpp"

#include <algorithm>

#include "base/loose_json.hpp"
#include "base/time_text.hpp"
#include "client/changes/change_log.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "contract/contract.hpp"
#include "contract/file_schema.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "registers/cell_history.hpp"
#include "registers/cell_text.hpp"

namespace programs {

namespace loose = base::loose;
using base::Json;
using registers::Missing;

namespace {

std::string show_changed_value(const Json& value, client::PartyNames* people = nullptr);

/// Leaves out the key of a private file, with which anyone could decrypt it.
std::string show_changed_file(const Json& file) {
    const Json* secret = file.find(contract::kFileSecretMember);
    const Json& details = secret != nullptr ? *secret : file;
    if (registers::count_digests(details) > 0) return base::write_json(file);
    if (Missing::from_marker(details)) return "file " + show_changed_value(details);
    if (details.find("name") == nullptr) return "file (erased)";
    const auto show = [&details](const char* name) {
        return base::write_json(loose::member_or_null(details, name));
    };
    return "file " + show("name") + " with the SHA-256 " + show("sha256") + ", " + show("type") +
           ", " + base::write_json(loose::member_or_null(file, "size")) + " bytes";
}

/// Returns nothing unless the value has exactly the members of a sign-off.
std::optional<std::string> show_sign_off(const Json& value, client::PartyNames* people) {
    if (!base::has_members(value, {"at", "by", "meaning"})) return std::nullopt;
    const auto time = contract::parse_instant(loose::text_or_empty(value, "at"));
    const auto wallet = loose::text_or_empty(value, "by");
    if (!time || wallet.empty()) return std::nullopt;
    const auto name =
        people != nullptr ? people->show(contract::Format::Kind::wallet, wallet) : wallet;
    return base::write_json(*value.find("meaning")) + " by " + base::quote_json(name) + " at " +
           base::readable_time({*time});
}

/// Texts remain JSON, so that one with a line break cannot look like another change.
std::string show_changed_value(const Json& value, client::PartyNames* people) {
    if (value.find(contract::kFileRootMember) != nullptr) return show_changed_file(value);
    if (auto sign_off = show_sign_off(value, people)) return std::move(*sign_off);
    if (base::write_json(value).contains(R"("@file":)")) {
        std::vector<std::string> parts;
        for (const Json& item : loose::items_or_none(value))
            parts.push_back(show_changed_value(item));
        for (const auto& [name, member] : loose::members_or_none(value))
            parts.push_back(base::quote_json(name) + ": " + show_changed_value(member));
        if (value.array() != nullptr) return '[' + client::join(parts) + ']';
        if (value.members() != nullptr) return '{' + client::join(parts) + '}';
    }
    const auto cell = registers::read_marked_cell(value);
    const auto text = base::write_json(registers::write_cell(cell, registers::CellStyle::worded));
    return cell ? text : text.substr(1, text.size() - 2);
}

void print_changed_member(const std::string& name, const Json* before, const Json* after,
                          client::PartyNames* people) {
    auto shown = after ? show_changed_value(*after, people) : "(removed)";
    if (before && Missing::from_marker(*before) && shown == "[]") shown = "(erased)";
    if (before && !before->is_null() && after && after->is_null()) shown = "(emptied)";
    if (after && after->is_null() && (!before || before->is_null())) shown = "(empty)";
    print("  " + (contract::is_name(name) ? name : base::quote_json(name)) + ": " +
          (before && !before->is_null() ? show_changed_value(*before, people) + " → " : "") +
          shown);
}

bool has_record_members(const Json& record) {
    return record.members() && !Missing::from_marker(record);
}

}  // namespace

const char* RecordChange::verb() const {
    if (!after) return "deleted";
    return before ? "changed" : "created";
}

void RecordChange::print_members(client::PartyNames* people) const {
    if (!after) return;
    const auto old = before.value_or(Json::object());
    if (!has_record_members(*after) || !has_record_members(old))
        return print_changed_member("value", before ? &old : nullptr, &*after, people);
    for (const auto& [name, value] : *after->members())
        if (const Json* earlier = old.find(name);
            !earlier || *earlier != value || std::ranges::count(changed, name) > 0)
            print_changed_member(name, earlier, &value, people);
    for (const auto& [name, value] : *old.members())
        if (!after->find(name)) print_changed_member(name, &value, nullptr, people);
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
