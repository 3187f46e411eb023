// SPDX-License-Identifier: Apache-2.0
#include "read_model/linked/linked_tables.hpp"

#include <utility>

#include "api/records/record_request.hpp"

namespace read_model {

LinkedTables::LinkedTables(api::Queries& queries, const api::RecordQuery& query,
                           Opener open_collection)
    : query_{query},
      open_collection_{std::move(open_collection)},
      request_{queries, query.at.value_or(queries.height())} {}

CellReader& LinkedTables::open(const std::string& name) {
    if (const auto known = tables_.find(name); known != tables_.end()) return known->second;
    const auto* reader = query_.find_reader ? query_.find_reader(name) : nullptr;
    api::RecordQuery rights{name};
    api::grant_rights(rights, reader);
    return tables_.try_emplace(name, request_, name, open_collection_(rights), reader)
        .first->second;
}

}  // namespace read_model
