// SPDX-License-Identifier: Apache-2.0
// What an answer says about the digests in it.  Only a PrivateReader makes items.
#pragma once
#include <string>
#include <string_view>

#include "base/indexed_list.hpp"
#include "base/json.hpp"

namespace api {

struct PrivateItem {
    std::string disclosure = {};                // empty if the value is missing
    base::Json details = base::Json::object();  // the other members, apart from `value`

    [[nodiscard]] bool has_value() const { return !disclosure.empty(); }
    [[nodiscard]] base::Json to_json() &&;
};

class PrivateItems {
  public:
    /// Another record can have a copy of the digest, and a value that has moved is missing in one
    /// collection.  So an item with a value replaces one without.
    void add(std::string digest, PrivateItem item);
    void add_all(PrivateItems others);

    /// Returns null if the digest was not added.
    [[nodiscard]] const PrivateItem* find(std::string_view digest) const;
    [[nodiscard]] bool has_value(std::string_view digest) const;
    /// Replaces the digests of a record by the values that were added.
    [[nodiscard]] base::Json reveal(const base::Json& record) const;

    /// Sets the member `private`.  In a compact answer, `disclosures` has the items without
    /// details.
    void write(base::Json& answer, bool is_compact = false) &&;

  private:
    struct Entry {
        std::string digest;
        PrivateItem item;
    };

    base::IndexedList<Entry, &Entry::digest> items_;
};

}  // namespace api
