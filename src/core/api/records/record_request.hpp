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
#include "registers/period.hpp"
#include "registers/table.hpp"

namespace api {

struct RecordRequest {
    RecordQuery query;
    Caller caller;
    std::optional<std::string> view = {};
    std::optional<std::string> sort = {};
    std::optional<std::int64_t> today = {};  // of the reader
    std::optional<registers::Moment> as_of = {};
    std::optional<base::Time> now = {};  // of a view, if it is for an earlier time
    std::optional<lang::UtcOffset> zone = {};
    bool with_sign_offs = false;
    bool with_earlier = false;
    bool with_emptied = false;
    bool is_compact = false;
    bool reads_linked = false;                  // even if the request is not for private values
    std::optional<base::WalletId> person = {};  // whose view of the records the caller wants
};

/// Takes the parameters that select records of the collection in the path.
RecordRequest take_conditions(ListParameters& parameters, const NodeRequest& request);

/// Lets the query use the private values that `reader` may show.  Null grants nothing.
void grant_rights(RecordQuery& query, const PrivateReader* reader);

/// Gives the query its order, the conditions of its view, and the rights of `reader`, which may be
/// null.  Returns an error if something is wrong with it.
std::optional<Response> complete_query(RecordRequest& request, const registers::Table& description,
                                       Queries& queries, const engine::View& node,
                                       PrivateReader* reader);

/// Makes a query about the collection in the path.  `read` gets a PrivateReader if `is_private`.
Outcome query_collection(
    const NodeRequest& request, ListParameters& parameters, bool is_private,
    const std::function<Response(Queries&, const engine::View&, PrivateReader*)>& read,
    const std::optional<base::WalletId>& person = {});

/// Sets the members `warning`, `undecided` and `undecided_erased` of an answer, if there is a
/// reason.
void add_cautions(base::Json& answer, const std::string& unknown_member, UndecidedCount undecided);

}  // namespace api
