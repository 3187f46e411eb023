// SPDX-License-Identifier: Apache-2.0
#include <unistd.h>
#include <csignal>
#include <cstdlib>
#include <iostream>

#include "cli/command_line.hpp"
#include "client/errors.hpp"
#include "hosting/service_environment.hpp"
#include "log/notes.hpp"
#include "os/authorities.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/version.hpp"
#include "store/config_location.hpp"
#include "store/data_format.hpp"
#include "store/format_0.hpp"
#include "store/ownership.hpp"
#include "wallet/openssl_memory.hpp"
#include "workbench/calls.hpp"

namespace programs {

using namespace client;

#define SECTION(heading)
#define GROUP(name, summary, example)
#define COMMAND(name) void add_##name(cli::CommandLine& line);
#include "programs/jotchain/commands.def"
#undef SECTION
#undef GROUP
#undef COMMAND

namespace {

void add_commands(cli::CommandLine& line) {
#define SECTION(heading) line.begin_section(heading);
#define GROUP(name, summary, example) line.add_group({name, summary, {}, example});
#define COMMAND(name) add_##name(line);
#include "programs/jotchain/commands.def"
#undef SECTION
#undef GROUP
#undef COMMAND
    line.set_common_commands({"demo", "setup", "wallet", "network", "node", "join", "status",
                              "stop", "actions", "submit", "state", "block", "proof", "verify",
                              "contract"});
}

/// What `jotchain` prints without arguments.
constexpr const char* kFirstSteps = R"(jotchain is a peer-to-peer ledger of signed records.

Try it on this machine:
  jotchain demo

Join a network with its magnet link:
  jotchain join 'magnet:?xt=urn:btmh:1220…'

Create a network in your browser:
  jotchain setup

Or create it in the terminal:
  jotchain wallet new
  jotchain network create --name NAME --template faculty --single-admin
  jotchain node --mine --detach

`jotchain help --all` lists all commands. `jotchain help COMMAND` explains one.)";

/// The loader calls this function before it initialises shared libraries.  `main` would be too
/// late, because they have used OpenSSL by then.
[[gnu::used,
  gnu::section(".preinit_array")]] void (*before_libraries)() = wallet::enable_wiping_in_openssl;

int fail(const std::exception& error, int exit_code) {
    print_error(std::string{"error: "} + error.what());
    return exit_code;
}

/// Returns an empty text if the command has none.
std::string find_home(const cli::Command& command) {
    for (const auto& option : command.option_infos()) {
        if (option.name != "--home") continue;
        const auto given = command.given_values(option);
        return given.empty() ? option.preset.front() : given.front();
    }
    return {};
}

/// Refuses a data directory of format 0 before the command can touch it.  For that of the
/// service, it adopts the proxy and the authorities of the units.
void run_in_home(const cli::Command& command, const std::string& home) {
    store::refuse_format_0(home);
    if (store::is_service_home(home)) hosting::adopt_service_environment();
    try {
        command.run();
    } catch (...) {
        store::give_files_to_owner(home);
        throw;
    }
    store::give_files_to_owner(home);
}

/// Returns the exit code, which cli/exit_code.hpp explains.
int run_command_line(int argc, char** argv) {
    if (argc == 1) {
        print_error(kFirstSteps);
        return 2;
    }
    try {
        cli::CommandLine line{
            "jotchain",
            "jotchain is a peer-to-peer ledger of signed records. It creates and joins "
            "networks, runs a node, and submits and verifies transactions.",
            describe_version()};
        add_commands(line);
        const auto* command = line.parse(argc, argv, std::cout);
        if (command == nullptr) return 0;
        const auto home = find_home(*command);
        if (home.empty() || command == &line.get("verify"))  // it seldom needs the directory
            command->run();
        else
            run_in_home(*command, home);
        return 0;
    } catch (const ExitCode& code) {
        return code.value;
    } catch (const UsageError& error) {
        return fail(error, 2);
    } catch (const UnknownOutcomeError& error) {
        return fail(error, 4);
    } catch (const RefusedError& error) {
        return fail(error, 1);
    } catch (const store::UnknownFormat& error) {
        return fail(error, 1);  // systemd does not restart the node after this code
    } catch (const workbench::RegistrationError& error) {
        return fail(error, 1);
    } catch (const std::exception& error) {
        return fail(error, 3);
    }
}

}  // namespace

}  // namespace programs

int main(int argc, char** argv) {
    std::signal(SIGPIPE, SIG_IGN);  // a client that disconnects must not end the node
    // The first process of a container gets no signal for which it has no handler.
    if (::getpid() == 1)
        for (const int number : {SIGINT, SIGTERM, SIGHUP})
            std::signal(number, [](int received) { std::_Exit(128 + received); });
    os::trust_system_authorities();
    logging::set_note_handler(programs::print_error);
    return programs::run_command_line(argc, argv);
}
