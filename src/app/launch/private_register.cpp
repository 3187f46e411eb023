// SPDX-License-Identifier: Apache-2.0
#include "launch/private_register.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "backup/backup_manifest.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "launch/process.hpp"
#include "log/notes.hpp"
#include "notary/batches.hpp"
#include "os/file.hpp"
#include "setup/new_network.hpp"
#include "store/config_location.hpp"
#include "store/data_dir.hpp"
#include "store/file_names.hpp"
#include "text/saved_text.hpp"
#include "wallet/file.hpp"
#include "wallet/key_file.hpp"

namespace launch {

using namespace client;

namespace {

namespace fs = std::filesystem;

const std::string kRegisterMark = std::string{"/"} + backup::kPrivateRegisterFile;
const std::string kRegisterPassphrase = std::string{"/"} + backup::kRegisterPassphraseFile;
constexpr std::int64_t kRegisterDifficulty = 256;  // no other miner competes
constexpr std::chrono::seconds kRegisterStartTime{600};

void lock_register(const os::File& mark) {
    if (::flock(mark.descriptor(), LOCK_EX | LOCK_NB) == 0) return;
    logging::write_note("note: Another command uses the register. This one waits for it.");
    if (::flock(mark.descriptor(), LOCK_EX) != 0) os::throw_errno("cannot lock the register");
}

/// Uses the register's own passphrase, if it has one.
WalletLocation with_register_passphrase(WalletLocation location) {
    if (const auto file = location.home + kRegisterPassphrase;
        location.passphrase_file.empty() && location.wallet.empty() && fs::exists(file))
        location.passphrase_file = file;
    return location;
}

void mark_as_register(const std::string& home, const std::string& name) {
    if (fs::exists(home + kRegisterMark)) {
        if (const auto owner = read_first_line(home + kRegisterMark);
            owner != text::trim_blanks(name))
            throw UsageError{home + " is the register of " + owner +
                             ". Leave out --new-register, or pass a new directory with --home."};
        return;
    }
    if (!store::is_missing_or_empty(home))
        throw UsageError{home + " is not empty, so it cannot become a private register. Pass a new "
                                "directory with --home, in later calls too."};
    store::create_data_dir(home);
    wallet::write_new_file(home + kRegisterMark, name + '\n');
}

std::unique_ptr<jose::Signer> create_register_wallet(const WalletLocation& location, int bits) {
    const auto own = with_register_passphrase(location);
    const auto path = wallet_path(own);
    if (fs::exists(path)) return open_wallet(own);
    const auto given = given_passphrase(own);
    const auto passphrase = given ? choose_passphrase(given, path)
                                  : generate_passphrase_file(own.home + kRegisterPassphrase);
    return wallet::create_key_file(path, passphrase->bytes, bits);
}

void write_register_settings(const std::string& home) {
    if (!store::find_config_file(home).empty()) return;
    std::string settings = "# `jotchain config example` lists all settings.\n"
                           "mine = true\n"
                           "alone = true\n"
                           "port = -1\n"
                           "vouch_interval = 1\n";
    if (fs::exists(home + kRegisterPassphrase)) settings += "passphrase_file = \"passphrase\"\n";
    wallet::write_new_file(home + "/jotchain.toml", settings);
}

/// A file in memory that child processes inherit.  Unlike their arguments, others cannot read it.
class InheritedSecret {
  public:
    explicit InheritedSecret(const std::string& text)
        : file_{os::File::adopt(::memfd_create("secret", 0))} {
        constexpr const char* kProblem = "cannot pass the passphrase to the node";
        if (!file_.is_open()) os::throw_errno(kProblem);
        os::write_all(file_, text, kProblem);
    }

    [[nodiscard]] std::string path() const {
        return "/proc/self/fd/" + std::to_string(file_.descriptor());
    }

  private:
    os::File file_;
};

}  // namespace

bool create_private_register(const WalletLocation& location, const std::string& name) {
    check_name(name);
    const auto& home = location.home;
    mark_as_register(home, name);
    const os::File mark{home + kRegisterMark, O_RDONLY};
    lock_register(mark);
    if (fs::exists(home + '/' + store::kGenesisFile)) return false;
    setup::NewNetwork network;
    network.name = network.founder = name;
    network.contracts = setup::NetworkTemplate{notary::kNotaryTemplate};
    network.difficulty = kRegisterDifficulty;
    network.interval_seconds = 1;  // no block is faster, so the difficulty never rises
    const auto signer = create_register_wallet(location, setup::choose_key_bits(network));
    write_register_settings(home);
    setup::write_genesis_file(network, *signer, home, store::DataDir{home});
    return true;
}

NodeSession::NodeSession(const cli::CommonOptions& common, bool ignores_other_nodes) {
    const char* variable = ignores_other_nodes ? nullptr : std::getenv("JOTCHAIN_NODE");
    const bool is_register = fs::exists(common.home + kRegisterMark);
    const bool has_own_node =
        is_register && common.node_url.empty() && (variable == nullptr || *variable == '\0');
    WalletLocation location = common;
    if (is_register) location = with_register_passphrase(location);
    // Without a node, do not ask for the passphrase.
    if (!has_own_node) node_ = common.node().with_wallet(location);
    if (has_own_node && !fs::exists(common.home + '/' + store::kGenesisFile))
        throw UsageError{"The register in " + common.home +
                         " is not complete. Run the command with --new-register again."};
    key_ = unlock_key(location, find_wallet_file(location));
    if (!has_own_node) return;
    lock_register(lock_.emplace(common.home + kRegisterMark, O_RDONLY));
    if (store::find_lock_owner(common.home))
        lock_.reset();
    else
        start_register(location);
    node_.emplace(read_first_line(common.home + "/api.url"), location);
}

void NodeSession::start_register(const WalletLocation& location) {
    // The event `ready` needs the level info.
    std::vector<std::string> arguments{"node",   "--json",    "--log-level", "info",
                                       "--mine", "--alone",   "--listen",    "127.0.0.1",
                                       "--api",  "127.0.0.1", "--home",      location.home};
    arguments.emplace_back("--only-member");  // so that it does not wait after a restore
    // $JOTCHAIN_CONFIG may name the settings of another node.
    if (const auto file = store::find_config_file(location.home); !file.empty())
        arguments.insert(arguments.end(), {"--config", file});
    std::optional<InheritedSecret> passphrase;
    if (location.wallet.empty() && key_.passphrase)
        arguments.insert(arguments.end(),
                         {"--passphrase-file", passphrase.emplace(key_.passphrase->bytes).path()});
    process_ = std::make_unique<Process>(arguments, false);
    process_->copy_output_to(location.home + "/last_run.log");
    process_->wait_for("ready", kRegisterStartTime);
    process_->drain_output();
}

}  // namespace launch
