// SPDX-License-Identifier: Apache-2.0
// The entries in the index of `private.log`.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "private_data/erasable_log.hpp"
#include "private_data/parties.hpp"
#include "wire/messages.hpp"

namespace private_data {

/// A copy of a value that the node of another member has confirmed.
struct Copy {
    /// The numbers are in `private.log`.
    enum class Kind : std::uint8_t {
        reader = 0,   // the keeper may read the value
        sender = 1,   // the keeper may not read it, but a client has submitted it there
        deposit = 2,  // the keeper cannot decrypt it
    };
    Kind kind = Kind::reader;
    base::WalletId keeper;
    base::Time confirmed;
    wire::ReaderId opener = {};  // of a deposit: the node on which the count relies

    bool operator==(const Copy&) const = default;
};

/// What the index knows about a line.  None of this is secret.
struct Item {
    /// The numbers are in `private.log`.
    enum class Kind : std::uint8_t { value = 1, deposit, token };
    Kind kind = Kind::value;
    base::Hash key = {};  // in the index
    Line line = {};
    base::ValueId id = {};  // of a value
    base::Time received = {};
    base::WalletId depositor = {};
    std::optional<Copy> copy = {};  // of a value: the one on which this node relies
    bool is_only_here = false;      // there is no such copy, or it does not count
    bool needs_copy = false;        // and a record or a pending transaction has the value

    bool operator==(const Item&) const = default;
    /// Its ids are zeros if the item has neither a copy nor a depositor.
    [[nodiscard]] Party party() const;

    static constexpr std::size_t kEncodedBytes = 24;
    [[nodiscard]] std::string encode(std::size_t party_number) const;
    [[nodiscard]] static Item decode(const base::Hash& key, std::string_view bytes,
                                     const std::vector<Party>& parties);
};

/// The keys of all deposits of one value for one reader begin with the same 16 bytes, and those of
/// all tokens begin with 16 zeros.  A key with zeros behind that is the first of its group.
base::Hash first_deposit_key(const base::ValueId& id, const wire::ReaderId& reader);
base::Hash deposit_key(const base::ValueId& id, const wire::ReaderId& reader,
                       const base::WalletId& from);
base::Hash token_key(const wire::ReaderId& id);
bool is_same_group(const base::Hash& a, const base::Hash& b);

}  // namespace private_data
