// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <string>

#include "api/records/queries.hpp"
#include "read_model/linked/cell_reader.hpp"

namespace read_model {

/// The collections from which one query reads cells, each with the caller's rights in it.
class LinkedTables {
  public:
    using Opener = std::function<Collection(const api::RecordQuery&)>;

    LinkedTables(api::Queries& queries, const api::RecordQuery& query, Opener open_collection);
    LinkedTables(LinkedTables&&) = delete;

    CellReader& open(const std::string& name);
    [[nodiscard]] const ledger::State& state() const { return request_.queries.block().state; }
    [[nodiscard]] CellBudget& budget() { return request_.budget; }

  private:
    const api::RecordQuery& query_;
    Opener open_collection_;
    CellReader::Request request_;
    std::map<std::string, CellReader> tables_;
};

}  // namespace read_model
