// SPDX-License-Identifier: Apache-2.0
// One line of a trail in a statement.  Only hashes have vouched for it, so it can be any JSON.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"

namespace statements {

/// The fields of a line, which must outlive this.
struct Line {
    std::string_view label;
    std::string_view body;         // or its hash in hex
    std::string_view disclosures;  // each with a tab before it

    static Line split(std::string_view text);
    [[nodiscard]] bool is_withheld() const { return !body.starts_with('{'); }
    [[nodiscard]] base::Hash hash_body() const;
    /// Returns the line with its line end, and with the hash of the body unless it shows that.
    [[nodiscard]] std::string write(bool shows_body) const;
};

struct Label {
    base::Time time;
    std::optional<std::string> before = {};
    std::optional<std::string> after = {};
    bool is_erasure = false;
    std::string key = {};  // only in the trail of wallets

    static Label parse(std::string_view text);
};

/// One occurrence of a digest in a body.
struct DigestPlace {
    std::string digest;
    std::string member;  // of the stored record; empty if that is no object, and for a reason
    bool is_reason = false;
};

struct Entry {
    std::int64_t number = 0;
    Label label;
    base::Json body = {};  // null if it is withheld
    std::string key = {};
    std::vector<DigestPlace> digests = {};
    std::map<std::string, base::Json> disclosed = {};  // by digest
    bool may_name_files = false;

    static Entry parse(std::int64_t number, const Line& line);
    /// For an entry that is no line of a statement.  `body` has the members of SPEC 4, Trails.
    static Entry from_body(std::int64_t number, Label label, base::Json body);
    [[nodiscard]] bool is_withheld() const { return body.is_null(); }
    [[nodiscard]] bool is_seed() const { return body.find("transaction") == nullptr; }
    /// Returns the ids of the sender, the proposer and those who have approved.
    [[nodiscard]] std::vector<std::string> list_authors() const;
    [[nodiscard]] std::vector<std::string> list_action_names() const;
};

}  // namespace statements
