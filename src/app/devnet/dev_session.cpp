// SPDX-License-Identifier: Apache-2.0
#include "devnet/dev_session.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <fstream>
#include <memory>
#include <ranges>

#include "base/json.hpp"
#include "client/changes/compared_contract.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/contracts/contract_registration.hpp"
#include "client/contracts/function_registration.hpp"
#include "client/errors.hpp"
#include "client/sealing.hpp"
#include "client/transactions.hpp"
#include "client/user_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "devnet/network.hpp"
#include "devnet/sample.hpp"
#include "devnet/shell_word.hpp"
#include "http/http_client.hpp"
#include "jose/jws.hpp"
#include "lang/compiler.hpp"
#include "ledger/tx.hpp"
#include "log/logger.hpp"
#include "text/input_limits.hpp"
#include "workbench/calls.hpp"
#include "workbench/testing.hpp"

namespace devnet {

using namespace client;
using Clock = std::chrono::steady_clock;
using base::Json;

namespace {

constexpr std::chrono::milliseconds kPollInterval{100};  // between two reads of the files

constexpr std::chrono::seconds kExitTime{10};  // a node closes its API before it exits

constexpr int kBlockSeconds = 20;

struct WatchedFile {
    std::string name;
    std::string text;                      // when it was last read
    std::optional<std::string> processed;  // the last text that was compiled
};

/// Registers the contracts in the files, and prints what happens.
class DevSession {
  public:
    DevSession(const DevOptions& options, DevNetwork& network)
        : network_{network},
          log_{options.json ? logging::Logger::Style::json : logging::Logger::Style::plain},
          signer_{open_wallet(network.founder_wallet())} {
        for (const auto& file : options.files)
            files_.push_back({file, read_bytes(file, text::kContractLimit), {}});
    }

    void add_sample() const {
        log_.write("importing", "Importing the sample data.");
        log_.write("imported",
                   import_sample(network_.node(), *signer_, *network_.contracts().built_in()));
    }

    void print_instructions() const {
        std::string table;
        Json::Array wallets;
        for (const auto& wallet : network_.wallets()) {
            table += fmt::format("  {:<12}{}  {:<20}  {}\n", wallet.name, wallet.id,
                                 wallet.roles.empty() ? "-" : join(wallet.roles, ","), wallet.file);
            wallets.push_back(
                Json::object({{"file", wallet.file},
                              {"id", wallet.id},
                              {"name", wallet.name},
                              {"roles", Json::Array(wallet.roles.begin(), wallet.roles.end())}}));
        }
        log_.write(
            "ready",
            fmt::format("The test network is ready. Its web page and API: {}\n"
                        "Wallets:\n"
                        "{}To use it, enter in another terminal:\n"
                        "  export JOTCHAIN_HOME={} JOTCHAIN_PASSPHRASE={}\n"
                        "  jotchain submit --wallet {} ACTION FIELD=VALUE …\n"
                        "Press Control-C to stop the network{}.",
                        network_.node().address(), table, quote(network_.home()),
                        DevNetwork::kPassphrase, network_.wallets().back().name,
                        network_.keeps_home() ? "; its files remain" : " and delete its files"),
            Json::object({{"api", network_.node().address()},
                          {"home", network_.home()},
                          {"passphrase", DevNetwork::kPassphrase},
                          {"wallets", std::move(wallets)}}));
    }

    /// Reads each file once.  Processes a new text only when two reads in a row have seen it,
    /// because some editors write a file in several steps.
    void poll_files() {
        for (const auto& warning : network_.take_warnings())
            log_.write("node", warning, Json::object(), logging::Level::warning);
        for (auto& file : files_) {
            std::ifstream in{file.name, std::ios::binary};
            if (!in) continue;  // some editors delete the file before they write the new one
            std::string text(text::kContractLimit.bytes + 1, '\0');  // `process` refuses more
            text.resize(static_cast<std::size_t>(in.read(text.data(), std::ssize(text)).gcount()));
            if (text != file.text) {
                file.text = std::move(text);
            } else if (text != file.processed) {
                const bool first = !file.processed;
                file.processed = std::move(text);
                process(file.name, first);
            }
        }
    }
    void print_end() const { log_.write("stopped", "stopped"); }

  private:
    void process(const std::string& file, bool first) {
        const auto log = [&](const char* event, const std::string& text) {
            log_.write(event, file + ": " + text, Json::object({{"file", file}}));
        };
        try {
            const auto source = compile_file(file);
            const auto tests = run_tests(source);
            if (tests.failed > 0)
                return log("tests_failed", "not registered, because tests failed\n" + tests.text);
            log("tests_passed", fmt::format("{} passed, 0 failed", tests.passed));
            const bool is_unit = !source.contract.file.name.empty();
            give_reader_roles(source);
            if (!(is_unit ? register_unit(source) : register_changes(source)))
                log("unchanged", "no action has changed");
            if (first) suggest_call(source);
        } catch (const UsageError&) {
            // The file was deleted in the meantime.  The next poll reads it again.
        } catch (const RefusedError& error) {
            log("refused", std::string{"not registered: "} + error.what());
        } catch (const workbench::RegistrationError& error) {
            log("refused", std::string{"not registered: "} + error.what());
        }
    }

    /// Lets the wallet of the node read the private values of the contract.
    void give_reader_roles(const Source& source) {
        const auto& node = network_.node();
        const auto& founder = network_.wallets().front();
        auto roles = find_reader_roles(source.contract.file);
        const auto wallet = node.get("/v1/wallets/" + founder.id);
        for (const auto& role : texts_of(wallet, "roles")) roles.erase(role);
        if (roles.empty() || wallet.find("organisation")) return;  // its manager decides
        const auto given = sign_and_submit(*signer_, node, {give_roles_action(founder.id, roles)});
        wait_for_block(node, given.id, kBlockSeconds);
        log_.write("roles", "the wallet " + founder.name + " can now read private values with " +
                                join({roles.begin(), roles.end()}));
    }

    /// Registers a contract with the next free version.  Returns false if nothing has changed.
    bool register_unit(Source source) {
        const auto begin = Clock::now();
        const auto& node = network_.node();
        if (ComparedContract{node, source}.difference.sentences.empty()) return false;
        auto version = source.contract.file.version;
        const auto functions = node.get("/v1/state/functions");
        for (const auto& [name, current] : members_of(functions)) {
            const Json* owner = current.find("contract");
            if ((owner && *owner == Json{source.contract.file.name}) ||
                std::ranges::contains(source.contract.actions, name, &lang::CompiledAction::name))
                version = std::max(version, number_of(current, "version") + 1);
        }
        source.text = lang::with_version(source.text, version);
        source.contract = lang::compile(source.text).value();
        const ComparedContract contract{node, source};
        if (!contract.difference.obstacles.empty())
            throw RefusedError{join(list_english(contract.difference.obstacles), " ") +
                               (contract.difference.hazards.empty()
                                    ? ""
                                    : " To begin without records, restart `jotchain dev`.")};
        const auto id =
            sign_and_submit(*signer_, node, upload_contract(node, *signer_, source, contract),
                            {.answers = {"true"}})
                .id;
        for (const auto& action : source.contract.actions)
            report_registration(source, action.name, version, id, begin);
        return true;
    }

    /// Waits for the block of the transaction with this id.
    void report_registration(const Source& source, const std::string& name, std::int64_t version,
                             const std::string& id, Clock::time_point begin) const {
        const auto height = number_of(wait_for_block(network_.node(), id, kBlockSeconds), "height");
        const std::chrono::duration<double> elapsed = Clock::now() - begin;
        log_.write(
            "registered",
            fmt::format("registered {} version {} in block {} after {:.1f} s", name, version,
                        height, elapsed.count()),
            Json::object(
                {{"file", source.file}, {"height", height}, {"name", name}, {"version", version}}));
    }

    /// Registers the actions that differ from those of the node.  Returns false if there are none.
    bool register_changes(const Source& source) {
        struct Registration {
            std::string name;
            std::int64_t version;
            std::string id;
        };
        const auto begin = Clock::now();
        const auto functions = network_.node().get("/v1/state/functions");
        for (const auto& hazard : find_single_function_hazards(network_.node(), source))
            log_.write("warning", "calls can fail on existing records: " + hazard);
        std::vector<Registration> submitted;
        for (auto action : source.contract.actions) {
            if (!raise_version(action, functions)) continue;
            const auto text = action.version == source.contract.file.version
                                  ? source.text
                                  : lang::with_version(source.text, action.version);
            const auto token =
                sign_payload(*signer_, jose::Typ::function, lang::payload(action, text),
                             network_.node().clock().now());
            const auto accepted = submit_token(
                network_.node(), sign_transaction(*signer_, network_.node(),
                                                  {ledger::register_function_action(token)}));
            submitted.push_back({action.name, action.version, text_of(accepted, "id")});
        }
        for (const auto& [name, version, id] : submitted)
            report_registration(source, name, version, id, begin);
        return !submitted.empty();
    }

    /// Gives the action a higher version than the registered one.  Returns false if the registered
    /// action is the same.
    static bool raise_version(lang::CompiledAction& action, const Json& functions) {
        const Json* latest = functions.find(action.name);
        if (latest == nullptr) return true;
        const auto version = number_of(*latest, "version");
        const auto& registered = member_of(functions, action.name + '@' + std::to_string(version));
        const bool same = is_same_program(lang::payload(action, {}), registered);
        if (same && latest->find("retired") == nullptr) return false;
        action.version = std::max(action.version, version + 1);
        return true;
    }

    /// Prints a command for the first successful call in the tests, with a wallet that may make it.
    void suggest_call(const Source& source) const {
        for (const auto& test : workbench::run_tests(source.contract))
            for (const auto& call : test.calls)
                if (call.report.refusal.empty()) return suggest_call(source, call.action);
    }
    void suggest_call(const Source& source, const Json& action) const {
        const auto name = text_of(action, "action");
        const auto& roles = find_action(source, name).roles;
        for (const auto& wallet : network_.wallets() | std::views::reverse) {
            if (!roles.empty() &&
                std::ranges::find_first_of(wallet.roles, roles) == wallet.roles.end())
                continue;
            return log_.write("try", "Try: jotchain submit --wallet " + wallet.name + ' ' +
                                         quote(base::write_json(action)));
        }
        log_.write("try", "No wallet has a role that may call " + name +
                              ". Add one with --wallet NAME=" + roles.front() + '.');
    }

    DevNetwork& network_;
    logging::Logger log_;
    std::unique_ptr<jose::Signer> signer_;
    std::vector<WatchedFile> files_;
};

}  // namespace

void run_dev(const DevOptions& options) {
    for (const auto& file : options.files)
        (void)read_bytes(file, text::kContractLimit);  // report a wrong name at once
    const StopSignals signals;
    DevNetwork network{options.network};
    if (!network.start(signals)) return;
    DevSession session{options, network};
    try {
        if (options.network.sample) session.add_sample();
        session.print_instructions();
        while (!signals.wait(kPollInterval)) session.poll_files();
    } catch (const http::ConnectionError&) {
        network.take_warnings(kExitTime);  // if the node has ended, this throws the better message
        throw;
    }
    session.print_end();
}

}  // namespace devnet
