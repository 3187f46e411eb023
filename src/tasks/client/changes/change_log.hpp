// SPDX-License-Identifier: Apache-2.0
// Reads the changes of a period from a node.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "lang/utc_offset.hpp"

namespace client {

/// A change must meet all conditions.  An empty one passes all changes.
struct ChangeLogSelection {
    std::vector<std::string> collections;
    std::string from;  // these two have a form of registers::Moment
    std::string until;
    std::optional<lang::UtcOffset> zone;
    std::string wallet;  // an id
    std::string organisation;
    std::string action;
    std::optional<std::int64_t> limit;  // for all pages together
    bool keeps_digests = false;
    bool needs_unchanged = true;  // otherwise `before` and `after` may lack such members
    /// Without a limit, the next page is requested while the changes of one are visited.  The
    /// visitor must then not print.
    bool reads_ahead = false;
};

struct ChangeLogSummary {
    lang::UtcOffset zone;
    std::set<std::string> notes;  // say what is missing, and why
};

/// Calls `visit` for each change as `/v1/change-log` describes it, newest first.  Its private
/// values and reasons are as in RecordReader::read_history.  Signs in when it meets the first one,
/// and continues without them if the node refuses that.  Throws as the requests of client::Node do.
ChangeLogSummary read_change_log(
    const Node& node, const ChangeLogSelection& selection,
    const std::function<void(base::Json change, lang::UtcOffset zone)>& visit);

/// Returns `created`, `changed`, `deleted` or `erased`.
const char* name_kind_of_change(const base::Json& change);
/// Returns a name with the beginning of the wallet's id, because two wallets can have one name.
std::string describe_author(const base::Json& author);
/// These two take a change, or a version of a history.  Each item occurs once.
std::vector<std::string> list_action_names(const base::Json& change);
base::Json::Array list_reasons(const base::Json& change);
/// Returns who has proposed and approved the change, or an empty text.
std::string describe_approvals(const base::Json& change);

}  // namespace client
