// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "client/errors.hpp"

namespace client {

/// Asks for the states of cells, and for a faster form of the answer.  A node of an earlier release
/// refuses the parameters that it does not know.
class NewerParameters {
  public:
    /// Each parameter begins with `&`.
    explicit NewerParameters(const std::string& faster = {}) {
        if (!faster.empty()) choices_.insert(choices_.begin(), choices_.front() + faster);
    }

    /// Calls `send` with ever fewer parameters, and keeps to the first that the node has accepted.
    auto ask(const auto& send) {
        for (auto choice = choices_.begin();; ++choice) try {
                auto answer = send(*choice);
                choices_ = {*choice};
                return answer;
            } catch (const RefusedError&) {
                if (choice + 1 == choices_.end()) throw;
            }
    }

  private:
    std::vector<std::string> choices_{"&emptied=true", ""};
};

}  // namespace client
