// SPDX-License-Identifier: Apache-2.0
// What the endpoints that read the read model have in common.
#pragma once
#include <optional>
#include <string>

#include "api/endpoints.hpp"
#include "api/records/list_parameters.hpp"
#include "api/records/private_values.hpp"
#include "base/json.hpp"
#include "registers/table.hpp"

namespace api {

/// Takes the parameter `stale`.  Returns 400 if any parameter is wrong or unknown.
Outcome make_query(ListParameters& parameters, decltype(Query::answer) answer);
/// Returns 404 if the read model leaves this collection out.
std::optional<Response> refuse_unlisted(const std::string& name, const ledger::State& state);

/// Adds the heights that every list has.
Response list_response(base::Json list, base::Height height, const engine::View& view);
/// Also says where the list begins, if the node has started from a snapshot.
Response history_response(base::Json list, Queries& queries, const engine::View& view);

/// Sets the members `wallet`, `name`, `organisation` and `held`, for a transaction in this block.
void set_sender(base::Json& item, const std::string& wallet, base::Height block,
                const ledger::State& state);
/// Says when a version was written, by whom and why.
base::Json describe_authorship(const RecordVersion& version, const ledger::State& state);
/// Adds the private values of a version to the reader, and its private reasons.
void add_private_values(PrivateReader& reader, const ledger::RecordKey& key,
                        const RecordVersion& version, const chain::ValidBlock& tip);
/// A private value gets a new digest whenever it is written.  Only its readers can tell whether it
/// has changed.  A member that has only got another name has not.
base::Json::Array changed_members(const registers::Table& table, const base::Json& before,
                                  const base::Json& after, const PrivateReader* reader);
/// Returns null for a deletion, or if there is no version.
base::Json parse_version(const RecordVersion* version);

}  // namespace api
