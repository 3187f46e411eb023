// SPDX-License-Identifier: Apache-2.0
// Makes an action of arguments FIELD=VALUE, which are read like the cells of a table.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/argument_fields.hpp"
#include "client/errors.hpp"
#include "client/files/file_arguments.hpp"
#include "client/node.hpp"
#include "client/records.hpp"
#include "jose/jws.hpp"

namespace tables {

/// A generated `update` that has only the fields that the user has given.
struct PartialUpdate {
    client::ArgumentFields fields;
    std::set<std::string> blank = {};  // paths of the fields that were given as FIELD=
};

/// An update would empty a field that needs a value.
struct RemovalError : client::RefusedError {
    RemovalError(const std::string& action, const std::string& path);

    std::string field;
};

/// Makes an action of its name and the arguments FIELD=VALUE.
base::Json read_named_action(const client::Node& node, const std::string& name,
                             const std::vector<std::string>& arguments, bool is_verbatim,
                             std::optional<PartialUpdate>& update, client::FileArguments& files);

/// Adds the other members and the revision of the record.
base::Json complete_update(const client::Node& node, jose::Signer& signer,
                           const PartialUpdate& update, const base::Json& given,
                           bool has_idempotency_key);
/// Does the same for a record that the caller has read.
base::Json complete_update(const PartialUpdate& update, const client::ListedRecord& record,
                           const base::Json& given);

}  // namespace tables
