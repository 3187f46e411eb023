// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "api/records/private_values.hpp"
#include "api/records/queries.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"
#include "registers/published_view.hpp"
#include "registers/row.hpp"
#include "registers/table.hpp"

namespace published {

/// Reads the published columns of one table, and through its references those of others.  It opens
/// no other column.  The arguments must outlive it.
class PublishedTable {
  public:
    /// By published column.  A value that a stranger does not get is null or absent.
    using Values = std::map<std::string, base::Json>;

    /// `reads` may be null.
    PublishedTable(const registers::PublishedView& view, api::Queries& queries,
                   const engine::View& node, const std::shared_ptr<api::ReadNotes>& reads);

    /// With the derived columns.
    [[nodiscard]] const registers::Table& listed() const { return listed_; }
    [[nodiscard]] const api::PrivateReader& reader() const { return reader_; }
    /// Requires: the reader publishes the record.
    Values read_values(const api::RecordPage::Row& record);

  private:
    registers::Row read_cells(const api::RecordPage::Row& record);
    /// Returns the published values of the record with this key.  A record of another organisation
    /// has no values here.
    const Values& read_referenced(const std::string& key);

    const registers::PublishedView& view_;
    api::Queries& queries_;
    registers::Table listed_;
    api::PrivateReader reader_;
    std::vector<std::unique_ptr<PublishedTable>> linked_;
    std::set<std::string>
        restricted_;  // the private columns of tables with values of organisations
    std::map<std::string, Values> referenced_;  // by key
};

}  // namespace published
