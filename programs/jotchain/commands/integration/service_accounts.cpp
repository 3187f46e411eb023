// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/integration/service_accounts.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>

#include "base/percent.hpp"
#include "base/time_text.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/submitting/writing.hpp"
#include "client/wallets/wallet_files.hpp"
#include "devnet/shell_word.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/time_options.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

std::string describe_key_time(const Json& key, const char* member) {
    if (key.find(member) == nullptr) return "never";
    return base::readable_minute({std::max<std::int64_t>(number_of(key, member), 0)});
}

}  // namespace

void ServiceAccountOptions::add_to(cli::Command& command) {
    command.add_text("name", name, "name of the service account").required();
    add_common_options(command, common, {.node = true, .wallet = true});
}

void KeyExpiryOption::add_to(cli::Command& command) {
    command.add_text("--expires DATE", text,
                     "last day on which the key works, in UTC, or a time such as "
                     "2030-03-31T12:00:00Z (default: it does not expire)");
}

Json KeyExpiryOption::make_body() const {
    if (text.empty()) return Json::object();
    return Json::object({{"expires", parse_moment("--expires", text).last({}).seconds}});
}

ManagerLogin::ManagerLogin(const cli::CommonOptions& common)
    : node{common.node().at_login_origin()},
      signer{open_wallet(common)},
      credential{node, text_of(log_in(*signer, node, {"private"}), "access_token")} {}

void ManagerLogin::submit(const Json& action) const {
    write_actions(*signer, node, Json::Array(1, action), {.may_propose = false});
}

Json request_service_accounts(const Credential& credential) {
    auto answer = credential.get(kServiceAccountsPath);
    if (!list_of(answer, "accounts").empty()) return answer;
    if (answer.find("problem")) throw RefusedError{text_of(answer, "problem")};
    if (!flag_of(answer, "may_manage") && credential.node().find_api_key() != credential.bearer())
        throw RefusedError{"Only a confirmed manager of this node's organisation can see and "
                           "change its service accounts. Ask one."};
    return answer;
}

Json find_service_account(const Credential& credential, const std::string& name) {
    const auto answer = request_service_accounts(credential);
    for (const Json& account : list_of(answer, "accounts"))
        if (text_of(account, "name") == name || text_of(account, "wallet") == name) return account;
    throw UsageError{"This node has no service account with this name. `jotchain service-account "
                     "list` shows all."};
}

std::string path_of_service_account(const Json& account) {
    return std::string{kServiceAccountsPath} + '/' +
           base::percent_encode(text_of(account, "wallet"));
}

void print_service_account(const Json& account) {
    print(fmt::format("{}  {}  roles: [{}]", text_of(account, "name"), text_of(account, "state"),
                      fmt::join(texts_of(account, "roles"), ", ")));
    for (const Json& key : list_of(account, "keys"))
        print(fmt::format("  key {}  {}  created: {}  expires: {}  last used: {}",
                          text_of(key, "id"), text_of(key, "state"),
                          describe_key_time(key, "created"), describe_key_time(key, "expires"),
                          key.find("last_used") == nullptr ? "no use recorded"
                                                           : describe_key_time(key, "last_used")));
}

void print_new_api_key(const Node& node, const Json& account) {
    print_error("Keep this API key secret. The node cannot show it again.");
    print(text_of(account, "key"));
    print_error("With the key in the variable KEY, this request lists the tables:");
    print_error(R"(  curl -H "Authorization: Bearer $KEY" )" +
                devnet::quote(node.address() + "/v1/tables"));
}

}  // namespace programs
