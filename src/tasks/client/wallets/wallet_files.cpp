// SPDX-License-Identifier: Apache-2.0
#include "client/wallets/wallet_files.hpp"

#include <filesystem>

#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/wallet_signer.hpp"
#include "ledger/tx.hpp"
#include "store/data_dir.hpp"
#include "store/data_format.hpp"
#include "store/vote_store.hpp"
#include "text/saved_text.hpp"
#include "wallet/agent/agent_socket.hpp"

namespace client {

namespace {

constexpr std::int64_t kWalletTokenSeconds = 30 * 24 * 60 * 60;

std::string name_path(const WalletLocation& location) {
    return std::filesystem::path{wallet_path(location)}.replace_extension(".name").string();
}

}  // namespace

std::string wallet_path(const WalletLocation& location) {
    store::check_data_format(location.home);  // every use of a key file or a login begins here
    if (location.wallet + ".jwe" == kDataKeysFile)
        throw UsageError{"A wallet cannot be called private, because the node uses the file "
                         "private.jwe. Choose another name."};
    if ((location.wallet + ".jwe").ends_with(kRecoverySuffix))
        throw UsageError{
            "The name of a wallet cannot end with .recovery, because such files belong "
            "to recovery sheets. Choose another name."};
    return location.home + '/' + (location.wallet.empty() ? "wallet" : location.wallet) + ".jwe";
}

std::string wallet_name(const WalletLocation& location) {
    const auto name = read_first_line(name_path(location));
    return ledger::is_label(name) ? name : "";
}

void save_wallet_name(const WalletLocation& location, const std::string& name) {
    write_text(name_path(location), name + '\n');
}

std::unique_ptr<jose::Signer> open_wallet(const WalletLocation& location, Consent consent) {
    return std::make_unique<WalletSigner>(location, consent);
}

std::vector<std::filesystem::path> list_wallets_with_agent(const WalletLocation& location) {
    if (!location.wallet.empty()) return {find_wallet_file(location)};
    if (!std::filesystem::is_directory(location.home))
        throw UsageError{"The data directory " + location.home +
                         " does not exist. Choose another one with --home."};
    return wallet::list_wallets_with_socket(location.home);
}

// The key may vote in any network, so the file names none.

void save_unused_key(const std::string& home, const base::KeyId& key) {
    if (store::find_lock_owner(home)) return;  // a node without a wallet runs here
    save_unused_key(store::DataDir{home}, key);
}

void save_unused_key(const store::DataDir& dir, const base::KeyId& key) {
    store::VoteStore{dir, {}, key}.write({});
}

bool is_unused_key(const std::string& home, const base::KeyId& key) {
    return store::VoteStore{store::DataDir{home}, {}, key}.read().has_value();
}

void check_name(const std::string& name) {
    if (!ledger::is_label(name))
        throw UsageError{"A name has 1 to 64 characters and no control characters."};
}

base::Json key_document(const jose::PublicKey& key) {
    return base::Json::object(
        {{"id", base::text(key.id())}, {"jwk", jose::to_jwk(key)}, {"pem", jose::to_pem(key)}});
}

std::string make_wallet_payload(const jose::PublicKey& key, const std::string& name,
                                const base::NetworkId* network, const base::WalletId* new_key_of,
                                base::Time time) {
    check_name(name);
    // The clock of the miner who adds the token to a block may be a minute behind ours.
    const base::Time from{time.seconds - 60};
    return ledger::wallet_payload(name, key, network, from, {from.seconds + kWalletTokenSeconds},
                                  new_key_of);
}

std::string sign_wallet_token(jose::Signer& signer, const std::string& name,
                              const base::NetworkId* network, const base::WalletId* new_key_of,
                              base::Time time) {
    return jose::sign_token(signer, jose::Typ::wallet,
                            make_wallet_payload(signer.key(), name, network, new_key_of, time));
}

base::WalletId parse_wallet_id(const std::string& text) {
    const auto id = base::id_from_text<base::WalletId>(text::unwrap_token(text));
    if (!id)
        throw UsageError{text +
                         " is not the id of a wallet. `jotchain wallet list` shows the ids."};
    return *id;
}

std::string read_wallet_token(const std::string& file) {
    auto token = text::unwrap_token(read_bytes(file, text::kWalletTokenLimit));
    if (!jose::parse_jws(token, jose::Typ::wallet))
        throw UsageError{file +
                         " does not contain a wallet token. `jotchain wallet token` prints one."};
    return token;
}

}  // namespace client
