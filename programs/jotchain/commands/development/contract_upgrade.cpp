// SPDX-License-Identifier: Apache-2.0
// Only functions that differ are registered.  Each one contains its source and so needs a change of
// its own, and an admin can have only ledger::kOpenChangesMax open changes.
#include <algorithm>
#include <map>

#include "api/records/documents.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/open_changes.hpp"
#include "client/wallets/wallet_files.hpp"
#include "contracts.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/development/function_registration.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

/// Compares a function of this program with a record or a payload.
bool is_same_program(const Json& bundled, const Json& other) {
    return std::ranges::all_of(members_of(bundled), [&](const auto& member) {
        const Json* value = other.find(member.name);
        return member.name == "source" || member.name == "version" ||
               (value != nullptr && *value == member.value);
    });
}

/// Returns the functions of one contract that the network should get.  It gets no new ones if its
/// admins have retired or replaced all the others.
std::vector<Json> find_newer(const std::string& url, const std::vector<Json>& contract) {
    std::vector<Json> newer;
    bool is_used = false;
    for (const Json& bundled : contract) {
        const auto name = text_of(bundled, "name");
        const auto path = "/v1/state/functions/" + name;
        const auto current = find(url, path);
        if (!current) newer.push_back(bundled);
        if (!current || current->find("retired") != nullptr) continue;
        const auto version = number_of(*current, "version");
        if (is_same_program(bundled, get(url, path + "%40" + std::to_string(version)))) {
            is_used = true;
        } else if (version < number_of(bundled, "version")) {
            is_used = true;
            newer.push_back(bundled);
        } else {
            print_error("note: The network keeps its own version of " + name +
                        ". Compare it with \"Built-in contracts\" in CONTRACTS.md.");
        }
    }
    return is_used ? newer : std::vector<Json>{};
}

bool proposes(const Change& change, const Json& bundled) {
    return std::ranges::any_of(change.actions, [&](const Json& action) {
        if (text_of(action, "action") != "register_function") return false;
        const auto payload = api::payload_of(text_of(action, "token"));
        return payload && is_same_program(bundled, *payload);
    });
}

void require_admin(const std::string& url, jose::Signer& signer) {
    const auto wallet = get(url, "/v1/wallets/" + base::text(signer.key().id()));
    if (std::ranges::count(texts_of(wallet, "roles"), "admin") == 0)
        throw RefusedError{"Only an admin can upgrade contracts. If you have made your wallet in a "
                           "browser, copy its file into the data directory as NAME.jwe with the "
                           "mode 600, and pass --wallet NAME."};
}

void upgrade_contracts(const CommonOptions& common) {
    const auto url = node_url(common);
    std::map<std::string, std::vector<Json>> contracts;  // by source
    for (const auto& text : contract_payloads()) {
        const auto payload = *base::parse_json(text);
        contracts[text_of(payload, "source")].push_back(payload);
    }
    const OpenChanges changes{url};
    std::vector<Json> missing;
    bool is_waiting = false;
    for (const auto& [source, contract] : contracts)
        for (Json& function : find_newer(url, contract)) {
            const bool is_proposed = std::ranges::any_of(
                changes.all(), [&](const Change& change) { return proposes(change, function); });
            is_waiting = is_waiting || is_proposed;
            if (!is_proposed) missing.push_back(std::move(function));
        }
    if (!missing.empty()) {
        const auto signer = open_wallet(common);
        require_admin(url, *signer);
        return register_functions(common, *signer, missing);
    }
    if (common.json) return print_json(Json::object({{"applied", !is_waiting}}));
    print(is_waiting ? "The upgrade waits for other admins. `jotchain changes` lists its changes."
                     : "There is nothing to upgrade.");
}

}  // namespace

void add_contract_upgrade(CommandLine& line) {
    auto& command = line.add(
        {.name = "contract upgrade",
         .summary = "Give the network the built-in contracts of this program.",
         .details = "Only admins can do this. The command registers the functions that are new or "
                    "corrected. All records stay, and so do functions that admins have replaced "
                    "or retired. If it is interrupted, run it again.",
         .example = "jotchain contract upgrade"});
    auto& common = command.make_options<CommonOptions>();
    add_common_options(command, common, {.node = true, .wallet = true});
    command.set_action([&common] { upgrade_contracts(common); });
}

}  // namespace programs
