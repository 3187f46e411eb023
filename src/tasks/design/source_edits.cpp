// SPDX-License-Identifier: Apache-2.0
#include "design/source_edits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <variant>

#include "design/choice_edits.hpp"
#include "design/conversion.hpp"
#include "design/edited_collection.hpp"
#include "design/file_survey.hpp"
#include "design/formulas/formula_edits.hpp"
#include "design/history_edits.hpp"
#include "design/member_edits.hpp"
#include "design/retiring/table_edits.hpp"
#include "design/rights/certificate_edits.hpp"
#include "design/rights/right_edits.hpp"
#include "design/rule_edits.hpp"
#include "design/text_length.hpp"
#include "design/upgrading/template_upgrade.hpp"
#include "design/zone_declaration.hpp"
#include "lang/compiler.hpp"

namespace design {

namespace {

/// Returns the source after a change.  The compiler reports a change that has no function.
class ChangeWriter {
  public:
    ChangeWriter(const std::string& source, const std::string& table)
        : source_{source}, table_{table} {}

    std::string operator()(const NoChange& /*change*/) const { return source_; }
    std::string operator()(const UpgradeTemplate& /*change*/) const {
        return upgrade_template(source_);
    }
    std::string operator()(const SetTimeZone& change) const {
        return declare_time_zone(source_, change.name);
    }
    std::string operator()(const DecideHistory& change) const {
        return decide_history(source_, table_, change);
    }
    std::string operator()(const AddTable& change) const {
        auto edited = open_table();
        return add_table(edited, change);
    }
    std::string operator()(const ConvertColumn& change) const {
        auto edited = open_table();
        return begin_conversion(edited, change);
    }
    std::string operator()(const CloseTable& /*change*/) const {
        return close_table(source_, table_);
    }
    std::string operator()(const CloseAllTables& /*change*/) const {
        std::ignore = open_table();  // The edit must name one of the tables.
        return close_all_tables(source_);
    }
    std::string operator()(const RemoveTable& /*change*/) const {
        auto edited = open_table();
        remove_closed_table(edited);
        // The zone may have been a label of that table.
        return declare_time_zone(edited.text().finish(), read_declared_zone(edited.file()));
    }
    std::string operator()(const auto& change) const {
        auto edited = open_table();
        apply_change(edited, change);
        return edited.text().finish();
    }

  private:
    [[nodiscard]] EditedCollection open_table() const { return {source_, table_}; }

    const std::string& source_;
    const std::string& table_;
};

template <class Wanted>
auto count_changes(std::span<const Edit> edits) {
    return std::ranges::count_if(
        edits, [](const Edit& edit) { return std::holds_alternative<Wanted>(edit.change); });
}

}  // namespace

std::string apply_edit(const std::string& source, const Edit& edit) {
    return std::visit(ChangeWriter{source, edit.table}, edit.change);
}

std::string edit_source(std::string source, std::span<const Edit> edits) {
    if (edits.size() > kEditsMax)
        refuse("too_many_edits", fmt::format("One version can have {} changes.", kEditsMax));
    // These check the whole source.
    if (count_changes<ConvertColumn>(edits) > 1 || count_changes<SetFormula>(edits) > 8)
        refuse("too_many_edits", "One version can change one type and eight formulas.");
    if (edits.size() > 1 && count_changes<CloseTable>(edits) > 0)
        refuse("too_many_edits", "A version that closes a table can have no other change.");
    const auto version = parse_edited_source(source).version;
    for (const auto& edit : edits) source = apply_edit(source, edit);
    return lang::with_version(source, std::min(version, base::kJsonIntegerMax) + 1);
}

}  // namespace design
