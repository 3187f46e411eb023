// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "registers/parser/parser.hpp"
#include "workbench/private_values.hpp"
#include "workbench/test_values.hpp"

namespace workbench {

/// The actions of a contract by name, as nodes execute them.
using Functions = std::map<std::string, contract::Function>;
/// Throws RegistrationError.
Functions make_functions(const lang::Contract& contract);

/// What a test writes in the place of an optional argument that it leaves out.
inline constexpr const char* kOmittedArgument = "_";

/// Adds the readers that follow from the arguments and the records, as clients do.  It leaves a
/// call alone that has `@readers` already.
void add_readers(const lang::Contract& contract, const contract::RecordView& records,
                 base::Json& action);

/// A call as a test writes it.
struct Invocation {
    std::string action;
    base::Json arguments;  // by name, with plain private values
    std::string wallet;    // its name
    std::string organisation;
    std::vector<std::string> roles;
    bool is_key_held = false;
};

/// A call that was made, with all that is needed to repeat it.
struct MadeCall {
    base::Json action;  // null if no client would submit the call
    Caller caller;
    BlockContext block;
    Records before;
    CallReport report;
};

/// The records and the time of a test, or of a series of random calls.
class Session {
  public:
    /// The arguments must outlive the session.
    Session(const lang::Contract& contract, const Functions& functions)
        : contract_{&contract},
          register_{registers::parse_register(contract)},
          functions_{&functions} {}

    /// Calls an action, and stores its changes.
    MadeCall call(const Invocation& invocation);
    /// Returns the current form of a record, with plain private values.
    [[nodiscard]] std::optional<Value> read(const contract::RecordKey& key) const;

    [[nodiscard]] const lang::Contract& contract() const { return *contract_; }
    [[nodiscard]] const registers::Register& described() const { return *register_; }
    /// Returns null for an unknown or hidden collection.
    [[nodiscard]] const lang::Collection* find_collection(const std::string& name) const;
    /// Returns the type of an object with the arguments of an action.  Requires: it exists.
    [[nodiscard]] lang::Type arguments_type(const std::string& action) const;
    /// Returns the days since 1970.
    [[nodiscard]] lang::UtcOffset offset() const;
    [[nodiscard]] std::int64_t today() const;

    Records records;
    PrivateValues values;
    BlockContext block;

  private:
    const lang::Contract* contract_;
    registers::SharedRegister register_;
    const Functions* functions_;
};

}  // namespace workbench
