// SPDX-License-Identifier: Apache-2.0
// Remembers a transaction whose command has ended without learning its outcome, so that a retry
// cannot apply the same actions twice.
//
//     ~/.local/state/jotchain/outcomes/KEY.RANDOM {"actions","exp","id","network","proposed","seq"}
//
// A command writes the file before it sends the transaction, and removes it when it knows the
// outcome.  It locks the file while it runs.  So commands of one wallet can run at the same time,
// and one that is killed leaves an open outcome too.  `actions` is a hash of what the user has
// asked for, with the id as its salt.  If another command learns the outcome, the retry may still
// follow.  So it adds the time as `known`, and the file stays for another day.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/files/attempt_log.hpp"
#include "client/node.hpp"
#include "os/file.hpp"

namespace client {

/// The files of one command.  It does nothing for a `Node` without a wallet, which is no command.
class OpenOutcome {
  public:
    /// A retry has the same `request`, so that must not depend on records.  With null, the caller
    /// recognises a retry by itself.
    OpenOutcome(const Node& node, const base::KeyId& key, base::Json request = {});

    /// Call this before each transaction.  Throws UnknownOutcomeError if another command of this
    /// key has left an outcome that is still open, and writes a note about each that is known now.
    ///
    /// If this command is a retry, returns the earlier attempt at this transaction, unless that can
    /// never apply.  The caller must sign nothing that can apply besides it.
    std::optional<SignedAttempt> begin_transaction();
    /// Replaces the earlier attempt.  A directory that cannot be written does not stop the command.
    void record(const base::NetworkId& network, const SignedAttempt& attempt);
    /// Call this when the outcome of the whole command is known.
    void close();

  private:
    [[nodiscard]] std::string hash_request(const std::string& id) const;

    Node node_;
    base::KeyId key_;
    base::Json request_;
    std::int64_t position_ = 0;       // of the present transaction in the command
    std::vector<os::File> files_;     // locked
    bool has_present_file_ = false;   // it is the last of `files_`
    std::vector<std::string> paths_;  // of these, and of those that this retry has taken over
};

/// Does what `begin_transaction` does, for a command that recognises a retry by itself.
inline void settle_open_outcomes(const Node& node, const base::KeyId& key) {
    OpenOutcome{node, key}.begin_transaction();
}

}  // namespace client
