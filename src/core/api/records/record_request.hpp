// SPDX-License-Identifier: Apache-2.0
// What the requests for the records, the keys and the totals of a collection have in common.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "api/endpoints.hpp"
#include "api/records/list_parameters.hpp"
#include "api/records/private_values.hpp"
#include "api/records/queries.hpp"
#include "lang/utc_offset.hpp"
#include "registers/collection_description.hpp"
#include "registers/period.hpp"

namespace api {

struct RecordRequest {
    RecordQuery query;
    Caller caller;
    std::optional<std::string> view = {};
    std::optional<std::string> sort = {};
    std::optional<std::int64_t> today = {};  // of the reader
    std::optional<registers::Moment> as_of = {};
    std::optional<lang::UtcOffset> zone = {};
    bool with_sign_offs = false;
    bool with_earlier = false;
    bool with_emptied = false;
};

/// Takes the parameters that select records of the collection in the path.
RecordRequest take_conditions(ListParameters& parameters, const NodeRequest& request);

/// Gives the query its order, the conditions of its view, and the rights of `reader`, which may be
/// null.  Returns what is wrong with it.
std::optional<std::string> complete_query(RecordRequest& request,
                                          const registers::CollectionDescription& description,
                                          const ledger::State& state, const engine::View& node,
                                          PrivateReader* reader);

/// Makes a query about the collection in the path.  `read` gets a PrivateReader if `is_private`.
Outcome query_collection(
    const NodeRequest& request, ListParameters& parameters, bool is_private,
    const std::function<Response(Queries&, const engine::View&, PrivateReader*)>& read);

/// Sets the member `warning` of an answer, unless `member` is empty.
void warn_of_unknown_member(base::Json& answer, const std::string& member);

}  // namespace api
