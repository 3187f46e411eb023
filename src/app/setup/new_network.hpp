// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "jose/jws.hpp"
#include "ledger/params.hpp"
#include "ledger/protocol_version.hpp"
#include "setup/network_template.hpp"
#include "store/data_dir.hpp"

namespace setup {

// What the commands `network create` and `setup` share.

/// The founder belongs to it, and it may give all roles of the template.
struct FirstOrganisation {
    std::string id;  // empty: the network begins without organisations
    std::string name;
    /// The wallet token of a member of its staff, who becomes an admin and replaces the founder as
    /// its manager.  It may be empty.
    std::string admin_token = {};
};

struct NewNetwork {
    std::string name;
    std::string founder;                       // the name of the wallet that signs blocks 0 to 2
    std::vector<base::Json> wallets;           // the actions `register_wallet` of block 2
    std::vector<base::KeyId> first_witnesses;  // besides the founder
    bool founder_remains_admin = true;         // if false, one of `wallets` must be an admin
    std::set<std::string> founder_roles;       // besides those of a founder and of the template
    NetworkTemplate contracts;                 // of block 1
    FirstOrganisation organisation;
    std::function<void(std::string_view)> report_block;  // gets a line for each block; may be empty
    std::int64_t difficulty = 0;                         // 0: measure it
    std::int64_t interval_seconds = ledger::Params{}.interval_seconds;
    std::int64_t miner_spacing = 1;
    std::int64_t private_keep_seconds = ledger::Params{}.private_keep_seconds;
    std::int64_t segment_blocks = ledger::Params{}.segment_blocks_max;
    std::int64_t protocol_version = ledger::highest_protocol_version();
    bool is_closed = true;             // only members can read it
    std::vector<std::string> changes;  // NAME=VALUE; they replace the parameters above
};

/// Users create networks only from this protocol version on.
inline constexpr std::int64_t kOldestNewVersion = 4;
/// Throws UsageError for an older version.
void require_present_version(std::int64_t protocol_version);

/// Returns the parameters of block 0.  Throws UsageError if the options are not valid.
ledger::Params params_of(const NewNetwork& options);
/// Returns the size for the first keys of the network: its `key_bits_max`.  Throws as `params_of`.
int choose_key_bits(NewNetwork options);

/// Throws UsageError if the data directory belongs to a network, even if it has lost its genesis
/// file.
void refuse_existing_network(const std::string& home);

struct GenesisIds {
    base::NetworkId network;
    base::TorrentId torrent;
};

/// Creates blocks 0 to 2, and writes them to the data directory `home`, which `dir` has locked.
/// After a crash, the directory has the whole network or none.  Throws RefusedError if a block
/// would break a rule, and has written nothing then.
GenesisIds write_genesis_file(NewNetwork options, jose::Signer& signer, const std::string& home,
                              const store::DataDir& dir);

}  // namespace setup
