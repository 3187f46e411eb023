// SPDX-License-Identifier: Apache-2.0
#include "launch/outsider_settings.hpp"

#include <fmt/core.h>

#include <set>

#include "client/errors.hpp"
#include "client/outsiders/outsider_files.hpp"
#include "http/outside_request.hpp"
#include "node/vouching/voucher_settings.hpp"

namespace launch {

void add_outsider_settings(cli::Command& command, OutsiderSettings& settings) {
    command.begin_settings("Outsiders who vouch for the history");
    command
        .add_list("--stamp-authority URL", settings.authorities,
                  "have the last final block stamped by this time-stamping authority (RFC 3161); "
                  "can be repeated")
        .if_empty("Nothing shows outsiders that a record is as old as its block says.");
    command
        .add_text("--witness-policy FILE", settings.policy,
                  "send checkpoints to the outside witnesses that have an address in this file "
                  "(C2SP tlog-policy)")
        .if_empty("Anyone who has the keys of the network can show outsiders a second history.");
    command
        .add_number("--vouch-interval SECONDS", settings.interval_seconds, {1, 31'536'000},
                    "least time between two vouchers of one outsider; the node asks only if a "
                    "transaction has become final meanwhile")
        .too_low("An authority can charge for each stamp, and each member stores it.")
        .too_high("New records wait long for a voucher, and get a later date.");
}

std::shared_ptr<const node::VoucherSettings> check_outsider_settings(
    const OutsiderSettings& settings, const cli::Configuration& configuration) {
    const auto check = [&](const std::string& option, const std::vector<std::string>& urls) {
        const auto refuse = [&](const std::string& why) {
            return client::UsageError{option + ": " + why +
                                      configuration.describe_origins({option})};
        };
        if (urls.size() > node::kOutsidersMax)
            throw refuse(fmt::format("The limit is {} addresses.", node::kOutsidersMax));
        for (const auto& url : urls)
            if (!http::outside_host(url))
                throw refuse(
                    "Each address must have the form https://HOST/PATH or http://HOST/PATH.");
    };
    const std::set authorities(settings.authorities.begin(), settings.authorities.end());
    node::VoucherSettings checked{
        {authorities.begin(), authorities.end()}, {}, settings.interval_seconds};
    check("--stamp-authority", checked.authorities);
    if (!settings.policy.empty()) {
        std::vector<std::string> urls;
        for (const auto& witness : client::read_witness_policy(settings.policy).witnesses) {
            if (witness.url.empty()) continue;
            urls.push_back(witness.url);
            checked.witnesses.push_back(witness);
        }
        if (urls.empty())
            throw client::UsageError{"No witness in " + settings.policy +
                                     " has an address. Write `witness NAME KEY URL`."};
        check("--witness-policy", urls);
    }
    return std::make_shared<const node::VoucherSettings>(std::move(checked));
}

}  // namespace launch
