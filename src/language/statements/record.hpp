// SPDX-License-Identifier: Apache-2.0
// A record as a statement knows it: with the private values that are disclosed, and its sign-offs.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "base/id.hpp"
#include "base/json.hpp"
#include "statements/entry.hpp"
#include "statements/sign_offs.hpp"

namespace statements {

/// A private value.  All versions of a record that have its digest without a break share it.
struct Secret {
    // The entry that has brought it, and its place in `Entry::digests`.
    std::int64_t number = 0;
    std::size_t index = 0;
    base::Time time;
    DigestPlace place;

    std::optional<base::Json> value = {};
    bool was_visited = false;  // by `visit_new_secrets`
};
using Secrets = std::map<std::string, std::shared_ptr<Secret>>;  // by digest

/// A record that is no object has this one member.
inline constexpr const char* kWholeValue = "value";

/// Why a cell is empty, although it has or may have had a private value.
enum class Vacancy : std::uint8_t {
    cleared,  // by the last write; an erasure can still follow
    erased,
    unknown,  // it was empty in the first entry that is shown
};

struct Record {
    base::Json members = base::Json::object();  // with their columns joined
    bool is_object = true;
    bool may_name_files = false;
    std::int64_t height = 0;  // of its last entry
    Secrets secrets = {};
    SignedRecord signing = {};
    std::optional<base::Json> unjoined = {};        // absent if it equals `members`
    std::map<std::string, Vacancy> vacancies = {};  // by column
    bool is_outdated = false;
    bool is_foreign = false;

    [[nodiscard]] const base::Json& stored() const { return unjoined ? *unjoined : members; }

    /// Returns the disclosed value in the place of a digest, and any other value itself.
    [[nodiscard]] const base::Json& reveal(const base::Json& value) const;
    /// Visits those secrets in a part of the record that no call has visited before.
    void visit_new_secrets(const base::Json& part,
                           const std::function<void(const Secret&)>& visit) const;

    /// Returns the hash if this part of the record names a file.
    [[nodiscard]] std::optional<base::Hash> find_file_hash(const base::Json& part) const;
    /// Visits each file that it names.  The value has its secret revealed.
    using FileVisitor = std::function<void(const base::Hash&, const base::Json& value)>;
    void visit_files(const FileVisitor& visit) const;
};

}  // namespace statements
