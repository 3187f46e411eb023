// SPDX-License-Identifier: Apache-2.0
// The change log as a table, with a row for each changed member.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "client/changes/change_log.hpp"
#include "client/node.hpp"
#include "registers/register.hpp"
#include "tables/exports/export_limit.hpp"
#include "tables/exports/export_table.hpp"

namespace tables {

/// Gives each column one name in the items of the change log, as registers::Lineage does.
class ColumnJoiner {
  public:
    explicit ColumnJoiner(client::Node node) : node_{std::move(node)} {}
    base::Json join(base::Json change);

  private:
    client::Node node_;
    std::map<std::string, registers::SharedTable> tables_;  // by collection
};

/// Whether the value is an object, and not the marker of a private value that cannot be shown.
bool has_own_members(const base::Json& value);

/// What the table says about one change, apart from its time, key, block and transaction.
struct LogEntry {
    struct Member {
        std::string name = {};
        base::Json before = {};
        base::Json after = {};
    };
    std::string collection;
    std::string title = {};  // of the record
    std::string kind;
    std::vector<Member> members = {};
    std::string person;
    base::Json organisation;
    std::string actions;
    std::vector<std::string> reasons = {};
    std::string approvals;
};

/// Chooses the words of the table.  This class has the names and values of the ledger.
class LogWording {
  public:
    virtual ~LogWording() = default;

    /// Whether the table has the column `record`, with the titles.
    [[nodiscard]] virtual bool has_titles() const { return false; }
    [[nodiscard]] virtual std::string name_column(const std::string& name) const { return name; }
    /// Gets the changes that `describe` gets next, so that it can read their titles together.
    virtual void prepare(const base::Json::Array& /*changes*/) {}
    virtual LogEntry describe(const base::Json& change);
};

struct LogSheet {
    ExportSheet sheet;
    std::int64_t changes = 0;
    client::ChangeLogSummary summary = {};
};

/// Throws as `read_change_log` and the limit do.
LogSheet read_log_sheet(const client::Node& node, client::ChangeLogSelection selection,
                        LogWording& wording, const ExportLimit& limit = {});

}  // namespace tables
