// SPDX-License-Identifier: Apache-2.0
// What a node stores: the encrypted lines of `private.log`, and their entries in its index.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "jose/data_keys.hpp"
#include "jose/value_jwe.hpp"
#include "private_data/erasable_log.hpp"
#include "wire/messages.hpp"

namespace private_data {

/// The times and the transaction on which the deletion of a value depends.
struct Origin {
    base::EntryId transaction;
    base::Time received;  // when its transaction was valid, or later
};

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
};

/// What the index knows about a line.  None of this is secret.
struct Item {
    enum class Kind : std::uint8_t { value = 1, deposit, token };
    Kind kind = Kind::value;
    base::Hash key = {};  // in the index
    Line line = {};
    base::ValueId id = {};  // of a value, or of the value in a deposit
    Origin origin = {};
    base::WalletId depositor = {};
    std::optional<Copy> copy = {};  // of a value: the one on which this node relies
    bool is_only_here = false;      // there is no such copy, or it does not count
    bool needs_copy = false;        // and a record or a pending transaction has the value

    static constexpr std::size_t kEncodedBytes = 136;
    [[nodiscard]] std::string encode() const;
    [[nodiscard]] static Item decode(const base::Hash& key, std::string_view bytes);
};

/// The decrypted line.
struct Content {
    base::Hash key;
    base::Json json;

    [[nodiscard]] static Content of_value(const base::ValueId& id, const Origin& origin,
                                          const std::string& disclosure,
                                          const std::optional<Copy>& copy, bool is_only_here);
    [[nodiscard]] static Content of_deposit(const wire::PrivateItem& deposit,
                                            const base::WalletId& from, base::Time received);
    [[nodiscard]] static Content of_token(const wire::ReaderId& id, const std::string& token);

    /// Returns nullopt for a line that only older programs need.
    [[nodiscard]] std::optional<Item> describe() const;
    /// Returns the disclosure, the deposit or the token.  Requires: `describe` returns an item.
    [[nodiscard]] const std::string& text() const;

    [[nodiscard]] std::string encrypt(const jose::DataKeys& keys,
                                      const jose::RandomBytes& random_bytes) const;
    /// Returns nullopt if the line is damaged or erased.
    [[nodiscard]] static std::optional<Content> decrypt(std::string_view line,
                                                        const jose::DataKeys& keys);
};

/// The keys of all deposits of one value for one reader begin with the same 16 bytes, and those of
/// all tokens begin with 16 zeros.  A key with zeros behind that is the first of its group.
base::Hash first_deposit_key(const base::ValueId& id, const wire::ReaderId& reader);
base::Hash deposit_key(const base::ValueId& id, const wire::ReaderId& reader,
                       const base::WalletId& from);
base::Hash token_key(const wire::ReaderId& id);
bool is_same_group(const base::Hash& a, const base::Hash& b);

}  // namespace private_data
