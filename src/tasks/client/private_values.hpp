// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/indexed_list.hpp"
#include "client/node.hpp"
#include "contract/disclosure.hpp"
#include "jose/jws.hpp"
#include "registers/cell.hpp"

namespace client {

/// Returns true if the value contains the digest of a private value, or a marker.
inline bool has_digests(const base::Json& value) { return registers::has_missing_part(value); }
/// Replaces each digest by the marker of a value that is missing for this cause.
base::Json mark_digests(const base::Json& value, registers::Cause cause);

inline constexpr const char* kUndeliveredValuesNote =
    "The node has not received some private values yet. It fetches them as soon as a member that "
    "has them is connected.";

/// Calls `request`.  If the user cannot sign in or the node refuses, returns a note that says why
/// the private values are not shown.  Otherwise returns an empty text.
std::string try_private_request(const std::string& collection,
                                const std::function<void()>& request);

/// The private values of a record or a page, as a node shows them to a reader.
class PrivateValues {
  public:
    /// Requests the values of a record after a block, by default after the last one.
    /// Signs in and throws as `get_signed_in` does.
    static PrivateValues request(const Node& node, const std::string& collection,
                                 const std::string& key, std::optional<std::int64_t> height = {},
                                 jose::Signer* wallet = nullptr);
    /// Reads the members `private` and `disclosures` of an answer.  Throws RefusedError if a value
    /// is forged.
    static PrivateValues from_answer(const base::Json& answer);

    /// Returns null if the node has not sent a disclosure with this digest.
    [[nodiscard]] const contract::Disclosure* find(const std::string& digest) const;
    /// Returns the value, or says why `find` returns null.
    [[nodiscard]] registers::Cell open(const std::string& digest) const;
    /// Replaces each digest by its value or by a marker.
    [[nodiscard]] base::Json reveal(const base::Json& value) const;
    /// Returns the organisations that can read all restricted values in `stored`, if it has any.
    [[nodiscard]] std::optional<std::vector<std::string>> find_readers(
        const base::Json& stored) const;
    [[nodiscard]] bool has_undelivered() const;
    /// Returns true if a value is not for the organisation of the caller.
    [[nodiscard]] bool has_withheld() const;

  private:
    struct MissingValue {
        std::string digest;
        registers::Missing missing;
    };

    /// Throws RefusedError.
    void add_checked(std::string_view digest, std::string_view text);
    [[nodiscard]] bool has_missing(registers::Cause cause) const;

    base::IndexedList<contract::Disclosure, &contract::Disclosure::digest> disclosures_;
    base::IndexedList<MissingValue, &MissingValue::digest> missing_;
    std::map<std::string, std::vector<std::string>> readers_;  // by digest
};

}  // namespace client
