// SPDX-License-Identifier: Apache-2.0
#include <filesystem>
#include <optional>
#include <utility>

#include "backup/encryption/folder_key.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/key_replacement.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "launch/stopping.hpp"
#include "ledger/tx.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "programs/jotchain/commands/wallet/recovery_sheet.hpp"
#include "store/vote_store.hpp"
#include "wallet/replace_files.hpp"

namespace programs {

using namespace client;

namespace {

struct WalletSetKeyOptions {
    cli::CommonOptions common;
    std::string key_file;
    std::string token_file;
    std::string wallet;  // empty: the wallet that signs
    std::string new_passphrase_file;
    bool install = false;
    SheetOptions sheet;
};

/// The result has no signer if the user has passed only a token.
UnlockedKey unlock_new_key(const WalletSetKeyOptions& options) {
    if (options.key_file.empty()) return {};
    if (!std::filesystem::exists(options.key_file))
        throw UsageError{options.key_file + " does not exist."};
    auto for_new = options.common;
    if (!options.new_passphrase_file.empty()) for_new.passphrase_file = options.new_passphrase_file;
    return unlock_key(for_new, options.key_file);
}

/// How the node of this data directory gets the new key.
///
/// If the old key can vote, it leaves the list of witnesses only after some final blocks.  They
/// need its votes, so the node uses both keys for a while.
class KeySwitch {
  public:
    KeySwitch(const cli::CommonOptions& common, std::string new_file, bool keeps_old)
        : common_{common},
          new_file_{std::move(new_file)},
          wallet_{wallet_path(common)},
          keeps_old_{keeps_old} {}

    void print_commands() const {
        if (!keeps_old_) {
            print("To use the new key in this data directory, run: mv " + new_file_ + ' ' +
                  wallet_);
            if (const auto move = move_recovery_file(); !move.empty()) print("Then run: " + move);
            return print("If a node uses this wallet, restart it. If the two keys have different "
                         "passphrases, pass the old one once with --previous-passphrase-file.");
        }
        print("The old key must vote until it has left the list of witnesses. To give the "
              "node both keys, run:");
        print("  jotchain stop --home " + common_.home);
        print("  mv " + wallet_ + ' ' + common_.home + '/' + kPreviousKeyFile);
        print("  mv " + common_.home + '/' + store::VoteStore::kFile + ' ' + common_.home + '/' +
              store::VoteStore::kPreviousFile);
        print("  mv " + new_file_ + ' ' + wallet_);
        if (const auto move = move_recovery_file(); !move.empty()) print("  " + move);
        print("Then start the node again as before.");
        print_end();
    }

    /// Does what `print_commands` prints.
    void install(const base::NetworkId& network, const base::KeyId& new_key,
                 const std::vector<wallet::Replacement>& files) const {
        launch::stop_node(common_.home);
        install_key(common_, new_file_, keeps_old_, network, new_key, files);
    }
    void print_installed() const {
        print("Moved the new key to " + wallet_ +
              ". The node of this data directory is not running. Start it again as before.");
        if (keeps_old_) print_end();
    }

  private:
    /// Returns the command that keeps the recovery sheet of the new key valid, if it has one.
    [[nodiscard]] std::string move_recovery_file() const {
        const auto file = recovery_path(new_file_);
        if (!std::filesystem::exists(file)) return {};
        return "mv " + file.string() + ' ' + recovery_path(wallet_).string();
    }

    void print_end() const {
        print("If the two keys have different passphrases, start the node with "
              "--previous-passphrase-file, too.");
        print("`jotchain wallet list` shows whether the old key still votes. When it does not, "
              "delete " +
              common_.home + '/' + kPreviousKeyFile + " and " + common_.home + '/' +
              store::VoteStore::kPreviousFile + '.');
    }

    cli::CommonOptions common_;
    std::string new_file_;
    std::string wallet_;
    bool keeps_old_;
};

/// Replaces the key of the wallet that signs.
void set_own_key(const WalletSetKeyOptions& options, jose::Signer& signer, const Node& node,
                 const std::string& id, const std::string& token,
                 std::vector<wallet::Replacement> files, const Passphrase& new_passphrase) {
    const auto& common = options.common;
    std::optional<RecoverySheet> sheet;
    if (!new_passphrase) refuse_sheet_for_hsm(options.sheet);
    if (options.install && new_passphrase) {
        sheet.emplace(options.sheet, wallet_path(common));
        sheet->add_replacements(new_passphrase, files);
    }
    const auto voting = find_voting_keys(node)[id];
    // The node can use only one old key.
    if (voting.old)
        throw RefusedError{
            "This wallet has replaced its key before, and that old key still votes. Wait until "
            "`jotchain wallet list` no longer says so, and try again."};
    submit_actions(common, signer, {ledger::set_key_action(parse_wallet_id(id), token)});
    if (!common.json) print("From the next block on, wallet " + id + " signs with the new key.");
    if (options.key_file.empty()) return;
    // A node votes only with wallet.jwe and previous.jwe.
    const KeySwitch change{common, options.key_file, voting.present && common.wallet.empty()};
    if (options.install)
        change.install(request_network_id(node), jose::parse_jws(token, jose::Typ::wallet)->kid,
                       files);
    if (sheet) sheet->print();
    if (options.install) backup::update_folder_key(common.home, new_passphrase);
    if (sheet && sheet->has_place())
        print_error("warning: No backup has the new key yet. Run `jotchain backups run`.");
    if (common.json) return;
    if (options.install)
        change.print_installed();
    else
        change.print_commands();
}

void set_key(const WalletSetKeyOptions& options) {
    const auto& common = options.common;
    if (options.key_file.empty() && options.token_file.empty())
        throw UsageError{
            "No new key given. Pass its wallet file, or its wallet token with --token."};
    if (!options.install && !options.sheet.file.empty())
        throw UsageError{"--recovery-sheet needs --install."};
    const auto& node = common.node();
    const auto other = options.wallet.empty() ? "" : find_wallet_id(node, options.wallet);
    const auto [signer, passphrase] = unlock_key(common, find_wallet_file(common));
    const auto wallet =
        node.get("/v1/wallets/" + (other.empty() ? base::text(signer->key().id()) : other));
    const auto id = text_of(wallet, "id");
    const auto new_key = unlock_new_key(options);
    const ReplacingKey replacing{node, new_key.signer.get()};
    const auto token = new_key.signer ? sign_new_key_token(*new_key.signer, wallet, node)
                                      : read_wallet_token(options.token_file);
    if (const auto warning = warn_of_smaller_key(wallet, token))
        print_error("warning: " + *warning);
    if (other.empty())
        return set_own_key(options, *signer, node, id, token,
                           options.install ? prepare_install(common, options.key_file, passphrase,
                                                             new_key.passphrase)
                                           : std::vector<wallet::Replacement>{},
                           new_key.passphrase);
    const bool is_applied =
        submit_actions(common, *signer, {ledger::set_key_action(parse_wallet_id(id), token)});
    if (is_applied && !common.json)
        print("From the next block on, wallet " + id + " signs with the new key.");
}

}  // namespace

void add_wallet_set_key(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "wallet set-key",
         .summary = "Replace the key of a registered wallet.",
         .details = "The wallet keeps its id, its name and its roles. From the next block on, only "
                    "the new key can sign for it. Owners can do this with the old key, and admins "
                    "for any wallet. If the old key is lost, its owner runs `jotchain wallet new` "
                    "and `jotchain wallet token --network ID --new-key-of WALLET_ID`, and an admin "
                    "passes the token with --token and --of.",
         .example = "jotchain wallet set-key new/wallet.jwe"});
    auto& options = command.make_options<WalletSetKeyOptions>();
    const auto file = command.add_text("file", options.key_file,
                                       "wallet file with the new key, from `jotchain wallet new`");
    command
        .add_text("--token FILE", options.token_file,
                  "wallet token of the new key, if the key is on another machine: the output of "
                  "`jotchain wallet token --new-key-of`")
        .excludes(file);
    command
        .add_text("--new-passphrase-file FILE", options.new_passphrase_file,
                  "passphrase of the new key, if it differs from that of the wallet that signs")
        .needs(file);
    const auto other = command.add_text(
        "--of WALLET", options.wallet,
        "wallet whose key is replaced: its id or name (default: the wallet that signs)");
    command
        .add_flag("--install", options.install,
                  "also stop the node of this data directory, move the new key there, and print a "
                  "new recovery sheet. Start the node again afterwards.")
        .needs(file)
        .excludes(other);
    add_force_option(command, options.common);
    add_sheet_options(command, options.sheet);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { set_key(options); });
}

}  // namespace programs
