// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "contract/port_handler.hpp"
#include "lang/compiler.hpp"

namespace workbench {

/// Records in memory, for tests and dry runs of contracts.  Every organisation exists in them,
/// except the one with the id `unknown`.
class Records final : public contract::RecordView {
  public:
    [[nodiscard]] std::optional<std::string_view> get(
        const contract::RecordKey& key) const override;
    void put(const contract::RecordKey& key, const base::Json& value);
    /// Stores the changes of a call.
    void apply(const contract::RecordDiff& diff);
    /// Registers a wallet, so that `is_wallet` finds it.  `keys`, `size` and `to_json` do not
    /// include it.
    void add_wallet(const base::WalletId& id) { wallets_.insert(base::text(id)); }
    [[nodiscard]] std::vector<contract::RecordKey> keys() const;
    [[nodiscard]] std::vector<contract::RecordKey> keys(const std::string& collection) const;
    [[nodiscard]] std::size_t size() const { return records_.size(); }
    /// {"collection": {"key": value, …}, …}
    [[nodiscard]] base::Json to_json() const;
    /// Returns `payload_value` if the value does not have this form.
    static base::Result<Records> from_json(const base::Json& json);

  private:
    std::map<contract::RecordKey, std::string> records_;
    std::set<std::string> wallets_;
};

struct Caller {
    base::WalletId id;
    std::vector<std::string> roles;  // sorted
    std::string organisation = {};
    bool is_key_held = false;
};

/// Returns the id of the wallet with this name in tests: the SHA-256 hash of the name.
base::WalletId test_wallet_id(std::string_view name);

/// The block in which a call is executed.
struct BlockContext {
    base::Height height{1};
    base::Time time{1'700'000'000};
};

/// The result of a call, including calls that are refused before the program starts.
struct CallReport {
    contract::CallResult result;
    std::string refusal;  // why the call failed; empty if it was applied
};

/// Returns the refusal without the port, which means nothing to the author of a source.
std::string describe_trap(const CallReport& report);
/// Also adds the line if the program was stopped: `books["B1"] has no member title (line 12)`.
std::string describe_refusal(const lang::CompiledAction& action, const CallReport& report);

/// Requires: the contract has this action.
const lang::CompiledAction& find_action(const lang::Contract& contract, std::string_view name);

/// An action that no network would register.  The message names the rule.
class RegistrationError : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

/// Converts a compiled action to a function as nodes execute it.  Goes through the payload of the
/// function token, so that all rules for registration are checked.  Throws RegistrationError.
contract::Function make_function(const lang::CompiledAction& action);

/// Calls a function in the same way as the ledger does: it checks the role of the caller and the
/// arguments, then runs the program.  `action` is {"action": NAME, …}.  `interpreter` can replace
/// the machine.
CallReport call(const contract::Function& function, const base::Json& action, const Caller& caller,
                const BlockContext& block, const contract::RecordView& before,
                const contract::Interpreter& interpreter = {});

}  // namespace workbench
