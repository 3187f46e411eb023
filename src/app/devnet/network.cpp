// SPDX-License-Identifier: Apache-2.0
#include "devnet/network.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <system_error>

#include "cli/command_line.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/transactions.hpp"
#include "client/wallets/wallet_files.hpp"
#include "contract/contract.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"

namespace devnet {

using namespace client;

namespace fs = std::filesystem;
using base::Json;

namespace {

constexpr const char* kFounder = "admin";
constexpr int kStaffWaitSeconds = 120;

std::string temporary_home() {
    std::string path = (fs::temp_directory_path() / "jotchain-dev-XXXXXX").string();
    if (::mkdtemp(path.data()) == nullptr)
        throw std::system_error{errno, std::generic_category(), path};
    return path;
}

std::string new_home(const std::string& path) {
    if (!store::is_missing_or_empty(path))
        throw UsageError{path + " is not empty. Pass a new directory with --home."};
    fs::create_directories(path);
    fs::permissions(path, fs::perms::owner_all);
    return fs::absolute(path).lexically_normal().string();
}

Json::Array make_staff_actions(const std::vector<std::string>& roles, const std::string& token) {
    const Json listed = Json::Array(roles.begin(), roles.end());
    return {Json::object({{"action", "organisation.grant"},
                          {"give", listed},
                          {"organisation", DevNetwork::kOrganisation},
                          {"take", Json::Array{}}}),
            Json::object({{"action", "staff.add"}, {"roles", listed}, {"token", token}})};
}

}  // namespace

StopSignals::StopSignals() : set_{} {
    sigemptyset(&set_);
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&set_, number);
    pthread_sigmask(SIG_BLOCK, &set_, nullptr);
}

bool StopSignals::wait(std::chrono::milliseconds timeout) const {
    const auto nanoseconds = std::chrono::nanoseconds{timeout % std::chrono::seconds{1}}.count();
    const timespec time{timeout / std::chrono::seconds{1}, nanoseconds};
    return sigtimedwait(&set_, nullptr, &time) > 0;
}

DevNetwork::DevNetwork(const DevNetworkOptions& options)
    : template_name_{options.template_name},
      contracts_{template_name_},
      api_port_{options.api_port},
      keeps_home_{options.keep || !options.home.empty()} {
    setup::require_offered(template_name_);
    auto roles = contracts_.admin_roles();
    roles.insert({"admin", "miner", "witness"});
    wallets_.push_back({kFounder, {roles.begin(), roles.end()}, {}, {}});
    if (options.wallets.empty()) {
        roles = contracts_.admin_roles();
        if (const auto* built_in = contracts_.built_in())
            roles.insert(built_in->clerk_roles.begin(), built_in->clerk_roles.end());
        add_wallet("alice=" + join({roles.begin(), roles.end()}, ","));
        add_wallet("bob");
    }
    for (const auto& option : options.wallets) add_wallet(option);
    if (options.sample) add_sample_wallets();
    founder_.home = options.home.empty() ? temporary_home() : new_home(options.home);
    founder_.passphrase_file = founder_.home + "/passphrase";
}

DevNetwork::~DevNetwork() {
    process_.reset();
    std::error_code ignored;
    if (!keeps_home_) fs::remove_all(founder_.home, ignored);
}

void DevNetwork::add_sample_wallets() {
    const auto* built_in = contracts_.built_in();
    if (built_in == nullptr || built_in->sample.empty())
        throw UsageError{"The template " + template_name_ +
                         " has no sample data. Leave out --sample, and use `jotchain import`."};
    const auto& roles = contracts_.admin_roles();
    for (const auto& table : built_in->sample) {
        if (table.wallet.empty()) continue;
        if (std::ranges::count(wallets_, table.wallet, &Wallet::name) == 0)
            add_wallet(table.wallet + '=' + join({roles.begin(), roles.end()}, ","));
        if (!table.organisation.empty())
            std::ranges::find(wallets_, table.wallet, &Wallet::name)->own_organisation =
                table.organisation;
    }
}

void DevNetwork::add_wallet(const std::string& option) {
    const auto equals = std::min(option.find('='), option.size());
    Wallet wallet{option.substr(0, equals),
                  cli::split_list(option.substr(std::min(equals + 1, option.size()))),
                  {},
                  {}};
    std::ranges::sort(wallet.roles);
    if (!contract::is_name(wallet.name) || wallet.name == "wallet" ||
        !std::ranges::all_of(wallet.roles, contract::is_name))
        throw UsageError{option +
                         " is not NAME or NAME=ROLE,…. Names and roles consist of lowercase "
                         "letters, digits and underscores, and begin with a letter. The name "
                         "wallet is not available."};
    if (std::ranges::find(wallet.roles, "admin") != wallet.roles.end())
        throw UsageError{option +
                         ": only the wallet admin can have the role admin. Several admins would "
                         "have to approve each version of a contract."};
    if (std::ranges::find(wallets_, wallet.name, &Wallet::name) != wallets_.end())
        throw UsageError{"There are two wallets with the name " + wallet.name +
                         (wallet.name == kFounder ? ". This wallet always exists." : ".")};
    wallets_.push_back(std::move(wallet));
}

bool DevNetwork::start(const StopSignals& signals) {
    os::write_file(founder_.passphrase_file, std::string{kPassphrase} + '\n', 0600);
    for (auto& wallet : wallets_) {
        if (signals.wait({})) return false;
        create_wallet(wallet);
    }
    // The node mines with wallet.jwe.  The link lets the user call this wallet by its name, too.
    fs::create_symlink("wallet.jwe", wallets_.front().file);
    if (signals.wait({})) return false;
    create_network();
    if (signals.wait({})) return false;
    start_node();
    if (contracts_.needs_organisation()) add_staff();
    return true;
}

void DevNetwork::create_wallet(Wallet& wallet) const {
    wallet.file = founder_.home + '/' + wallet.name + ".jwe";
    std::vector<std::string> arguments{
        "wallet", "new",         "--no-recovery-sheet", "--json",
        "--home", founder_.home, "--passphrase-file",   founder_.passphrase_file};
    if (wallet.name != kFounder)
        arguments.insert(arguments.end(),
                         {"--wallet", wallet.name, "--name", wallet.name, "--token",
                          founder_.home + '/' + wallet.name + ".token"});
    wallet.id = text_of(*base::parse_json(launch::run(arguments).at(0)), "id");
}

void DevNetwork::create_network() const {
    // 256 attempts take less than a millisecond.  The difficulty stays that low: it rises only if
    // blocks come faster than the interval, and each counts as at least a second.
    std::vector<std::string> arguments{"network",
                                       "create",
                                       "--json",
                                       "--home",
                                       founder_.home,
                                       "--passphrase-file",
                                       founder_.passphrase_file,
                                       "--name",
                                       "dev",
                                       "--founder",
                                       kFounder,
                                       "--difficulty",
                                       "256",
                                       "--interval",
                                       "1",
                                       "--single-admin",
                                       "--open"};  // only this machine can reach it
    arguments.push_back("--template=" + template_name_);
    if (contracts_.needs_organisation())
        arguments.insert(arguments.end(), {"--organisation", kOrganisation});
    for (const auto& wallet : wallets_) {
        if (wallet.name == kFounder) continue;
        std::string option = founder_.home + '/' + wallet.name + ".token=";
        for (const auto& role : wallet.roles) option += (option.ends_with('=') ? "" : ",") + role;
        arguments.insert(arguments.end(), {"--wallet", option});
    }
    launch::run(arguments);
    for (const auto& wallet : wallets_) fs::remove(founder_.home + '/' + wallet.name + ".token");
}

void DevNetwork::start_node() {
    process_ = std::make_unique<launch::Process>(
        std::vector<std::string>{"node", "--json", "--home", founder_.home, "--passphrase-file",
                                 founder_.passphrase_file, "--mine", "--alone", "--listen",
                                 "127.0.0.1", "--port", "-1", "--api", "127.0.0.1", "--api-port",
                                 std::to_string(api_port_), "--api-rate", "0", "--no-config"},
        false);
    const auto ready = process_->wait_for("ready", std::chrono::seconds{60});
    node_.emplace("http://127.0.0.1:" + std::to_string(number_of(ready, "api")), founder_);
}

void DevNetwork::add_staff() const {
    const auto network = request_network_id(*node_);
    const auto manager = open_wallet(founder_);
    for (const auto& wallet : wallets_) {
        if (wallet.name == kFounder) continue;
        auto own = founder_;
        own.wallet = wallet.name;
        const bool is_staff = wallet.own_organisation.empty();
        const auto token = sign_staff_token(
            *open_wallet(own), wallet.name, network, is_staff ? kOrganisation : wallet.name,
            is_staff ? ledger::Post::staff : ledger::Post::first_manager);
        auto roles = wallet.roles;
        std::erase_if(roles, ledger::is_network_role);
        const auto answer = submit_transaction(
            *manager, *node_,
            is_staff ? make_staff_actions(roles, token)
                     : create_organisation_actions(*node_, wallet.name, wallet.own_organisation,
                                                   roles, token));
        wait_for_block(*node_, text_of(answer, "id"), kStaffWaitSeconds);
    }
}

std::vector<std::string> DevNetwork::take_warnings(std::chrono::milliseconds quiet_time) {
    std::vector<std::string> warnings;
    while (const auto line = process_->read_line(quiet_time)) {
        const Json* text = line->find("text");
        const Json* level = line->find("level");
        if (text == nullptr || text->string() == nullptr) continue;
        if (level != nullptr && *level == Json{"info"}) continue;
        last_warning_ = *text->string();
        warnings.push_back(last_warning_);
    }
    if (!process_->ended()) return warnings;
    throw std::runtime_error{"The node has ended: " + process_->describe_end() + '.' +
                             (last_warning_.empty() ? "" : " Its last warning: " + last_warning_)};
}

}  // namespace devnet
