// SPDX-License-Identifier: Apache-2.0
#include "api/records/trails.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <functional>

#include "api/handler_checks.hpp"
#include "api/problems.hpp"
#include "api/records/list_answers.hpp"
#include "api/records/lists.hpp"
#include "ledger/trails/entry.hpp"
#include "ledger/trails/head.hpp"
#include "registers/catalog.hpp"

namespace api {

namespace {

std::optional<Response> refuse_trail(const std::string& name, const chain::ValidBlock& tip) {
    if (auto refusal = refuse_unknown_collection(name, tip.state)) return refusal;
    if (!ledger::has_trail(name, "contract."))
        return not_found(
            "Of the collections of the protocol, only wallets, roles and epochs have a "
            "trail.");
    if (registers::find_table(tip.state, name)->is_hidden)
        return not_found(name + " is the hidden index of a contract, so nodes do not keep the "
                                "entries of its trail.");
    if (ledger::read_trails_beginning(tip.state)) return std::nullopt;
    return problem(kNoTrails, "This network has no trails yet. They begin with its first block of "
                              "protocol version 3. See `jotchain network params --help`.");
}

Response answer_trail(TrailQuery query, std::optional<std::int64_t> until, Queries& queries,
                      const engine::View& view) {
    const auto& block = queries.block();
    if (auto refusal = refuse_trail(query.name, block)) return std::move(*refusal);
    if (queries.first_height().value > 0)
        return problem(kBeforeSnapshot,
                       "This node has started from a snapshot, and has the trails only when it has "
                       "validated the earlier blocks. Try again later, or ask another node.");
    // The node can know a final block whose votes are in another branch.
    const auto final = block.contains(*view.final) ? view.final->height() : block.finality.final;
    const auto count = queries.count_trail(query.name, std::min(final, queries.height()));
    query.until = until.value_or(count);
    if (query.until > count)
        return bad_request(fmt::format("`until` is {}, but the trail {} has only {} entries in the "
                                       "final blocks of this node.",
                                       query.until, query.name, count));
    return {200,
            "text/plain; charset=utf-8",
            queries.read_trail(query),
            {{"Cache-Control", "no-store"}}};
}

}  // namespace

Outcome get_trail(const NodeRequest& request) {
    ListParameters parameters{request.http.query};
    TrailQuery query{request.path.at("collection")};
    query.after = parameters.take_number("after", 0, base::kJsonIntegerMax).value_or(0);
    const auto until = parameters.take_number("until", 0, base::kJsonIntegerMax);
    // A node without a read model gives these reasons too.
    if (auto refusal = refuse_trail(query.name, *request.view.tip)) return std::move(*refusal);
    return make_query(parameters, std::bind_front(answer_trail, query, until));
}

}  // namespace api
