// SPDX-License-Identifier: Apache-2.0
#include "api/access/access_log.hpp"

#include "api/access/credentials.hpp"
#include "api/status/history_status.hpp"
#include "base/json.hpp"
#include "base/percent.hpp"

namespace api {

namespace {

/// Requires: the path matches an endpoint.
std::string path_for_log(const Request& request) {
    constexpr std::size_t kSegmentBytesMax = 128;  // as the key of a record
    const auto segments = split_path(request.path);
    std::string path;
    for (const auto& segment : *segments)
        path += segment.contains(kAccountKeyPrefix)
                    ? "/(an API key)"
                    : '/' + base::percent_encode(segment.substr(0, kSegmentBytesMax));
    return path;
}

}  // namespace

std::string describe_client(const Request& request, const std::optional<base::WalletId>& wallet,
                            const ledger::State& state) {
    const auto owner = wallet ? ledger::find_wallet(state, *wallet) : std::nullopt;
    const auto who =
        owner ? base::quote_json(owner->name) + " (" + base::text(owner->id) + ')' : "the operator";
    const auto& key = request.caller.account_key;
    return who + (key.empty() ? "" : " with the API key " + key) + " at " + request.client;
}

std::optional<std::string> describe_access(const Request& request, const Response& response,
                                           const ledger::State& state) {
    if (request.caller.is_node_itself) return std::nullopt;
    auto wallet = request.caller.wallet;
    if (!wallet && !request.caller.has_api_key && request.method != "POST") return std::nullopt;
    const auto logging = request.route.policy().logging;
    const bool is_read = logging == Logging::private_read;
    const bool has_succeeded = response.status == 200;
    std::string what;
    if (is_read && response.status == 403 && response.body.contains(kNoPrivateValuesYet)) {
        what = "cannot read " + path_for_log(request) + " until the history is validated";
    } else if (is_read && (has_succeeded || response.status == 403)) {
        what = (has_succeeded ? "has read " : "was not allowed to read ") + path_for_log(request);
    } else if (has_succeeded && logging == Logging::login) {
        const auto session = *base::parse_json(response.body);
        wallet = *base::id_from_text<base::WalletId>(*session.find("wallet")->string());
        what = "has logged in, token " + *session.find("jti")->string();
    } else if (has_succeeded && logging == Logging::logout) {
        const auto target = *base::parse_json(request.body);
        what = target.members()->empty() ? "has logged out"
                                         : "has revoked the tokens of " + base::write_json(target);
    } else {
        return std::nullopt;
    }
    return describe_client(request, wallet, state) + ' ' + what;
}

}  // namespace api
