// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "api/records/queries.hpp"
#include "api/rights/read_rights.hpp"
#include "api/rights/record_origins.hpp"

namespace api {

/// Finds what ReadRights::opens must know about single records of one collection.  It needs no
/// index of private values, so a page of records does not wait for one.
class PartialReader {
  public:
    /// Requires: the rights are partial, or those of a published view.  The references must
    /// outlive it.
    PartialReader(const ReadRights& rights, const std::string& collection, Queries& queries,
                  const engine::View& view);

    /// The value can be an earlier one of the record.
    bool may_show(const ledger::RecordKey& key, const ledger::PrivateValue& value);
    /// Requires: the rights are those of a published view.
    bool publishes(const ledger::RecordKey& key);
    /// Requires: it publishes the record.
    bool is_chosen_by_insiders(const ledger::RecordKey& key) {
        return rights_.is_chosen_by_insiders(find_tested(key).origins);
    }

  private:
    using RecordTest = std::function<bool(const base::Json&)>;
    struct OpenedRecord {
        RecordOrigins origins;
        base::Json tested = base::Json::object();  // the plain values that conditions use
    };
    struct TestedRecord {
        RecordOrigins origins;
        RuleSet passed = {};
    };
    const TestedRecord& find_tested(const ledger::RecordKey& key);
    TestedRecord test_record(const ledger::RecordKey& key);
    /// A search has no way forwards from one record, so this asks the indexes of the read model.
    bool passes_links(const ReadRule& rule, const ledger::RecordKey& key);
    bool passes_path(const ReadRule& rule, const PathFilter& path, const base::Json& record);
    const OpenedRecord& find_reached(const ReachedColumn& column, const std::string& key);
    [[nodiscard]] OpenedRecord open_record(const TableRights& columns,
                                           const ledger::RecordKey& key) const;
    /// Opens a value for a condition, with the rights of the node.
    base::Json open_tested(const ledger::RecordKey& key, const std::string& digest,
                           std::size_t column, RecordOrigins& origins) const;

    const ReadRights& rights_;
    Queries& queries_;
    const engine::View& view_;
    std::vector<RecordTest> tests_;  // of each rule
    std::map<const PathFilter*, RecordTest> path_tests_;
    std::map<const ReadRule*, std::set<std::string>> linked_keys_;
    std::map<ledger::RecordKey, OpenedRecord> reached_;
    std::map<std::string, TestedRecord> records_;  // by key
};

}  // namespace api
