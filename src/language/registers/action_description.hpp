// SPDX-License-Identifier: Apache-2.0
// What a contract says about one of its actions.  The consensus rules do not check a description,
// so any JSON is accepted, and wrong parts are ignored.
#pragma once
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "registers/table.hpp"

namespace registers {

/// The arguments of a generated `create` and `update`.
inline constexpr const char* kRecordArgument = "record";
inline constexpr const char* kRevisionArgument = "revision";

/// Describes an argument, or a member of one.
struct FieldDescription {
    bool is_generated = false;
    bool is_key = false;
    bool is_number = false;         // a running number, which the contract gives if it is absent
    bool is_always_stored = false;  // each record has this member
    bool needs_value = false;       // that, or a check keeps it required after a change of type
    std::size_t position = SIZE_MAX;
    std::string hint = {};
    base::Json default_value = {};               // null unless it is a literal
    std::vector<std::string> labels = {};        // in all languages
    std::vector<std::string> former_names = {};  // the newest first
    std::vector<std::pair<std::string, std::string>> choice_labels = {};  // label and value
    std::string time_zone = {};  // of the contract, if it names one
};

class ActionDescription {
  public:
    /// Describes a single function: it knows nothing.
    ActionDescription() = default;
    /// `contract` is an item of `GET /v1/contracts`.
    ActionDescription(base::Json contract, std::string action);

    /// Returns create, update, delete, erase, sign or unsign.  It is empty for a written action.
    [[nodiscard]] const std::string& verb() const { return verb_; }
    /// These three are empty if the action is written by hand.
    [[nodiscard]] const std::string& collection() const { return collection_; }
    [[nodiscard]] std::vector<std::string> key() const;
    /// Returns the name for one record, and then its labels.
    [[nodiscard]] std::vector<std::string> singulars() const;
    /// Returns true if the action creates or updates the record in kRecordArgument.
    [[nodiscard]] bool takes_record() const { return verb_ == "create" || verb_ == "update"; }
    /// Returns true if it refuses a caller whose key a node holds.
    [[nodiscard]] bool needs_own_key() const;

    [[nodiscard]] FieldDescription describe_field(const std::string& path) const;
    [[nodiscard]] const Table& table() const { return *table_; }
    /// Returns what the contract says about `collection()`, or null.
    [[nodiscard]] const base::Json& collection_entry() const { return entry(collection_); }

    /// Returns the name of a generated action of the contract, or an empty text.
    [[nodiscard]] std::string find_action(const std::string& collection,
                                          const std::string& verb) const;

  private:
    [[nodiscard]] const base::Json& entry(const std::string& collection) const;
    void add_labels(const std::string& subject, FieldDescription& field) const;

    std::shared_ptr<const base::Json> contract_ = std::make_shared<const base::Json>();
    std::shared_ptr<const Table> table_ = std::make_shared<const Table>();
    std::string action_;
    std::string verb_;
    std::string collection_;
};

}  // namespace registers
