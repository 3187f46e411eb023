// SPDX-License-Identifier: Apache-2.0
// Turns the body of a write into a generated action, with its private values in plain.
#pragma once
#include "base/json.hpp"
#include "client/argument_fields.hpp"
#include "client/node.hpp"
#include "plain_api/catalog.hpp"
#include "plain_api/reads.hpp"

namespace plain_api {

struct RecordWrite {
    const client::Node& node;
    const Table& table;
    const client::ArgumentFields& fields;  // of the action
    const base::Json& body;
    bool merges_objects = false;  // as in RFC 7396; otherwise an object replaces its column
};

// These throw Refusal.  None of them compares the revision.

base::Json make_create(const RecordWrite& write);
/// A column that the body gives as the caller reads it stays as it is.  So a record that is sent
/// back keeps its digests, its sign-offs, and the values that the caller may not read.
base::Json make_update(const RecordWrite& write, const Row& present);
base::Json make_delete(const RecordWrite& write, const Row& present);

}  // namespace plain_api
