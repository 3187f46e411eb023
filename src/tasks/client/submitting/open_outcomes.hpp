// SPDX-License-Identifier: Apache-2.0
// Remembers a transaction whose command has ended without learning its outcome, so that a retry
// cannot apply the same actions twice.
//
//     ~/.local/state/jotchain/outcomes/KEY.RANDOM {"actions","exp","id","network","proposed","seq"}
//
// A command writes the file before it sends the transaction, and removes it when it knows the
// outcome.  It locks the file while it runs.  So commands of one wallet can run at the same time,
// and one that is killed leaves an open outcome too.  `actions` is a hash with the id as its salt.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/files/attempt_log.hpp"
#include "client/node.hpp"
#include "os/file.hpp"

namespace client {

/// The file of one command.  It does nothing for a `Node` without a wallet, which is no command.
class OpenOutcome {
  public:
    /// `actions` have their private values in plain text.
    OpenOutcome(const Node& node, const base::KeyId& key, std::vector<base::Json> actions = {});

    /// Replaces the earlier attempt.  A directory that cannot be written does not stop the command.
    void record(const base::NetworkId& network, const SignedAttempt& attempt);
    /// Call this when the outcome is known.
    void close();

  private:
    std::string path_;  // empty if there is no place for the file
    std::vector<base::Json> actions_;
    os::File file_;
};

/// Throws UnknownOutcomeError if an earlier command of this key has left an outcome that is still
/// open, and writes a note about each one that is known by now.
///
/// Returns the attempt of an earlier command with the same actions, if that has applied or has not
/// reached the node.  The caller is a retry, and must sign nothing that can apply besides it.
std::optional<SignedAttempt> settle_open_outcomes(const Node& node, const base::KeyId& key,
                                                  const std::vector<base::Json>& actions = {});

}  // namespace client
