// SPDX-License-Identifier: Apache-2.0
// When a private value counts as saved on a second node.
//
// A confirmation says little about the future: the other disk can fail, its wallet can be revoked,
// and the reader who could open a deposit can disappear.  So a copy counts only for a day, and only
// while somebody can still read it.  The node sends each value again long before the day is over.
// That asks for a new confirmation, and replaces a lost copy.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "private_data/readers.hpp"

namespace private_data {

/// A confirmation counts for this long.  So does a sign of life of a reader.
inline constexpr std::int64_t kConfirmedSeconds = std::int64_t{24} * 60 * 60;
/// At this age of a confirmation, the node asks the keeper again.
inline constexpr std::int64_t kAskKeeperSeconds = kConfirmedSeconds / 4;
/// At this age, it also offers the value to other members.
inline constexpr std::int64_t kAskOthersSeconds = kConfirmedSeconds / 2;

/// Decides which copies count in one situation.
class CopyCheck {
  public:
    /// `own` is this node.  `has_backup` says that its key for deposits is in a backup.
    CopyCheck(const Situation& situation, const Readers& readers, const wire::ReaderId& own,
              const base::WalletId& own_wallet, bool has_backup)
        : situation_{situation},
          readers_{readers},
          own_{own},
          own_wallet_{own_wallet},
          has_backup_{has_backup} {}

    /// Returns true if the value could be recovered from this copy after the loss of this disk.
    [[nodiscard]] bool counts(const Copy& copy, const ledger::PrivateValue& value);
    /// Returns true unless the keeper is revoked, or has lost the role for which it has the copy.
    [[nodiscard]] bool has_keeper(const Copy& copy, const ledger::PrivateValue& value);
    /// Returns the nodes for which a value is deposited.  The first one is the best opener.
    [[nodiscard]] std::vector<const Readers::Reader*> recipients(const ledger::PrivateValue& value);
    /// Returns true if the copy relies on a backup of the key of this node.
    [[nodiscard]] bool needs_backup(const Copy& copy) const {
        return copy.kind == Copy::Kind::deposit && copy.opener == own_;
    }

  private:
    [[nodiscard]] bool outlives_this_disk(const Readers::Reader& reader) const;

    const Situation& situation_;
    const Readers& readers_;
    wire::ReaderId own_;
    base::WalletId own_wallet_;
    bool has_backup_;
    std::optional<std::vector<Readers::Reader>> candidates_;  // the best opener first
    std::map<base::WalletId, std::optional<ledger::Wallet>> keepers_;
};

}  // namespace private_data
