// SPDX-License-Identifier: Apache-2.0
// The keys that a node holds.  All of them follow from the key in `private.jwe`, so none is stored.
// A crash cannot lose one, and an old backup also has the keys of people who came later.
#pragma once
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "jose/data_keys.hpp"
#include "jose/jws.hpp"

namespace sign_on {

/// Names an account of a provider, and does not reveal its id.
using Subject = base::Id<struct SubjectKind>;
Subject subject_of(std::string_view issuer, std::string_view id);

inline base::WalletId wallet_of(const jose::Signer& key) { return {key.key().id().hash}; }

/// Returns the key for a purpose.  It takes about 0.1 s.  Any thread may use the signer.
std::shared_ptr<jose::Signer> derive_held_key(const jose::DataKeys& data_keys,
                                              const base::NetworkId& network,
                                              const std::string& purpose);

/// Any thread may use this class and its signers.
class Keys {
  public:
    Keys(std::shared_ptr<const jose::DataKeys> data_keys, const base::NetworkId& network);

    /// Takes about 0.1 s unless the key was used lately.
    std::shared_ptr<jose::Signer> of_person(const Subject& subject);
    /// The key with which the node manages these people.
    [[nodiscard]] jose::Signer& of_manager() const { return *manager_; }
    [[nodiscard]] const jose::Secret& for_tickets() const { return tickets_; }
    [[nodiscard]] const jose::Secret& for_sessions() const { return sessions_; }

  private:
    [[nodiscard]] std::string derive(const std::string& purpose) const;

    const std::shared_ptr<const jose::DataKeys> data_keys_;
    const base::NetworkId network_;
    const jose::Secret tickets_{derive("tickets")};
    const jose::Secret sessions_{derive("sessions")};
    const std::shared_ptr<jose::Signer> manager_ =
        derive_held_key(*data_keys_, network_, "manager");
    std::mutex mutex_;  // guards `people_`
    std::map<Subject, std::shared_ptr<jose::Signer>> people_;
};

}  // namespace sign_on
