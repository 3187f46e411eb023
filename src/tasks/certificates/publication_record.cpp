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
#include "client/submitting/writing.hpp"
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
    const bool is_known = std::ranges::contains(allowed, "publisher");
    return fmt::format(
        "\nAn admin must {}give the role publisher to the wallet {}, under People and roles "
        "in the web application or with `jotchain roles`. Until then, pass "
        "--no-record.",
        is_known ? "" : "run `jotchain contract upgrade`, and then ",
        base::quote_json(text_of(member, "name")));
}

/// Returns as many of the ids as the record can have.
base::Json::Array list_left_out(const Publication::Summary& summary, const Site& site) {
    constexpr std::size_t kLeftOutMax = 50;  // the limit of contracts/certificates.jot
    base::Json::Array ids;
    if (summary.left_out.contains(site.record_action))
        for (const auto& entry : summary.left_out.at(site.record_action))
            if (ids.size() < kLeftOutMax) ids.emplace_back(entry.first);
    return ids;
}

}  // namespace

std::vector<base::Json> list_due_records(const std::vector<Site>& sites,
                                         const Publication::Summary& summary, std::int64_t height) {
    std::vector<base::Json> actions;
    for (const Site& site : sites) {
        const auto* published = site.record.find("published");
        const auto left_out = list_left_out(summary, site);
        const bool is_due =
            !published || list_of(*published, "left_out") != left_out ||
            site.published_height() < std::min(summary.last_change, summary.complete_until);
        if (is_due && !site.is_retired())
            actions.push_back(
                base::Json::object({{"action", site.record_action},
                                    {"block", std::min(height, summary.complete_until)},
                                    {"left_out", left_out}}));
    }
    return actions;
}

void record_publication(const Node& node, jose::Signer& wallet, const base::Json& action) {
    try {
        client::write_actions(wallet, node, {action});
    } catch (const client::UnknownOutcomeError& why) {
        throw client::UnknownOutcomeError{std::string{"The site is written. "} + why.what()};
    } catch (const RefusedError& why) {
        throw RefusedError{
            std::string{"The site is written, but the ledger does not say so yet. "} + why.what() +
            explain_missing_role(node, wallet, text_of(action, "action"))};
    }
}

}  // namespace certificates
