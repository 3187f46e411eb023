// SPDX-License-Identifier: Apache-2.0
#include "certificates/publication_record.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "base/id.hpp"
#include "base/json.hpp"
#include "base/percent.hpp"
#include "certificates/publication.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/transactions.hpp"
#include "jose/jws.hpp"

namespace certificates {

using namespace client;

namespace {

/// Returns sentences, with a space before them, if the wallet may not record a publication.
std::string explain_missing_role(const Node& node, jose::Signer& wallet,
                                 const std::string& action) {
    const auto member = node.get("/v1/wallets/" + base::text(wallet.key().id()));
    const auto roles = texts_of(member, "roles");
    const auto allowed =
        texts_of(node.get("/v1/functions/" + base::percent_encode(action)), "roles");
    if (std::ranges::find_first_of(allowed, roles) != allowed.end()) return {};
    const bool is_known = std::ranges::count(allowed, "publisher") > 0;
    return fmt::format(
        "\nAn admin must {}give the role publisher to the wallet {}, under People and nodes "
        "in the web application or with `jotchain roles`. Until then, pass "
        "--no-record.",
        is_known ? "" : "run `jotchain contract upgrade`, and then ",
        base::quote_json(text_of(member, "name")));
}

}  // namespace

base::Json::Array list_left_out(const Publication::Reasons& left_out) {
    constexpr std::size_t kLeftOutMax = 50;  // the limit of contracts/certificates.jot
    base::Json::Array ids;
    for (const auto& entry : left_out)
        if (ids.size() < kLeftOutMax) ids.emplace_back(entry.first);
    return ids;
}

void record_publication(const Node& node, jose::Signer& wallet, const std::string& name,
                        std::int64_t height, const base::Json::Array& left_out) {
    const auto action =
        base::Json::object({{"action", name}, {"block", height}, {"left_out", left_out}});
    try {
        const auto submission = submit_or_propose(wallet, node, {action});
        wait_until_saved(node, submission.id, kBlockWaitSeconds);
    } catch (const RefusedError& why) {
        throw RefusedError{
            std::string{"The site is written, but the ledger does not say so yet. "} + why.what() +
            explain_missing_role(node, wallet, name)};
    }
}

}  // namespace certificates
