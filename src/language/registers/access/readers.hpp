// SPDX-License-Identifier: Apache-2.0
// Says from a contract who can get to see the values of a column.  api::ReadRights decides about
// one value for one caller.
#pragma once
#include <cstdint>
#include <set>
#include <string>

#include "registers/register.hpp"

namespace registers {

/// A later enumerator includes the readers of the earlier ones.
enum class Audience : std::uint8_t { owner, role, everyone };

struct Readers {
    Audience audience = Audience::everyone;
    /// The reading role of the table, and those whose `read` rights open the column in any record.
    std::set<std::string> roles = {};
    std::set<std::string> views = {};         // that show it to anybody once they are published
    std::set<std::string> certificates = {};  // the tables whose certificates show it
    bool has_named_organisations = false;     // a column of its record adds readers
};
Readers find_readers(const Register& contract, const TableColumn& column);

/// Returns those who can read a value after it is copied, but could not before.  `audience` is that
/// of the copy if that is wider, and otherwise Audience::owner.
Readers find_further_readers(const Register& contract, const TableColumn& from,
                             const TableColumn& to);

/// Whether this private column has few values.  The log of reads names no records that such a
/// column selects, groups or sorts, because it would keep their values after an erasure.
bool is_private_choice(const Table& table, const std::string& name);
/// The condition can have a path.
bool tests_private_choice(const Register& contract, const std::string& table,
                          const Condition& condition);

/// Whether each record has the private choice of one wallet, and a right says when others may read
/// it.  The reading role opens it at any time, so only nodes should have that.
bool has_ballots(const Table& table);

}  // namespace registers
