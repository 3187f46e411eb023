// SPDX-License-Identifier: Apache-2.0
// Generators of clients understand less of JSON Schema than validators do.  NSwag gives an integer
// without a format 32 bits, and takes only one of several alternatives, so its client throws when
// an answer has another one.
#pragma once
#include "base/json.hpp"

namespace api {

/// Spells the schemas in an OpenAPI document so that generated clients can read
/// all their values.  Each schema accepts the same values as before, provided that the alternatives
/// of a `oneOf` exclude each other.
///
/// - An integer gets the format `int64`.
/// - A `oneOf` of objects becomes an `anyOf`, beside the members of all its alternatives.
/// - Alternatives of several types, and references to them, move below `then`, so that a generator
///   takes any value.
base::Json make_schemas_portable(const base::Json& document);

}  // namespace api
