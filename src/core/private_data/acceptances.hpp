// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace private_data {

/// The file in the home of a node.
inline constexpr const char* kAcceptancePath = "/acceptances.json";
inline constexpr std::size_t kAcceptanceBytesMax = 4 << 20;

/// What a manager has decided on this node about one version of a contract.
struct Acceptance {
    std::string token;    // the id of the contract token, which no other version has
    std::string manager;  // the id of a wallet
    bool is_accepted = false;
    bool is_renewable = false;  // of a view or a form: it can pass to an unrelated version

    bool operator==(const Acceptance&) const = default;
};

/// The latest decision about each contract and published view.  Any thread may call the functions.
class Acceptances {
  public:
    virtual ~Acceptances() = default;
    [[nodiscard]] virtual std::optional<Acceptance> find(const std::string& contract) const = 0;
    /// Returns how often a decision was saved since the start.
    [[nodiscard]] virtual std::int64_t count_changes() const = 0;
    /// Waits for the disk.  Returns false, and changes nothing, if the disk fails.  If it only
    /// lacks space, throws std::system_error instead.
    [[nodiscard]] virtual bool save(const std::string& contract, const Acceptance& acceptance) = 0;
    /// The same, but it also returns false if the decision is no longer `expected`.
    [[nodiscard]] virtual bool replace(const std::string& contract, const Acceptance& expected,
                                       const Acceptance& acceptance) = 0;
};

}  // namespace private_data
