// SPDX-License-Identifier: Apache-2.0
#include "tables/columns.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <span>

#include "client/errors.hpp"
#include "contract/disclosure.hpp"
#include "tables/cell_checks.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

/// Makes "Student ID" and "student.id" equal.
std::string fold_column_name(const std::string& name) {
    std::string folded;
    for (const char c : trim_non_breaking_spaces(name))
        if (!std::string_view{" ._-"}.contains(c))
            folded += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return folded;
}

/// Returns 0 if the name does not mean the field.  A higher number is a better match.
int rate_column_name(const std::string& name, const ArgumentField& field) {
    const auto folded = fold_column_name(name);
    if (folded == fold_column_name(field.path)) return 3;
    std::string end;
    for (auto step = field.steps.rbegin(); step != field.steps.rend(); ++step)
        if (folded == end.insert(0, fold_column_name(*step))) return 2;
    constexpr std::array kNamesOfBorn{"dateofbirth", "birthdate", "birthday", "dob"};
    if (field.steps.back() == "born" && std::ranges::count(kNamesOfBorn, folded) > 0) return 1;
    if (field.steps.back() == "name" && folded == "fullname") return 1;
    // "Student no" means both `student` and `student.id`.
    if (field.steps.size() > 1 && field.steps.back() == "id") end.resize(end.size() - 2);
    return folded == end + "id" || folded == end + "no" || folded == end + "number" ? 1 : 0;
}

Json make_private_fields_optional(Json schema) {
    if (!schema.find("properties") || !schema.find("required")) return schema;
    auto properties = Json::object();
    auto required = *schema.find("required")->array();
    for (const auto& [name, property] : *schema.find("properties")->members()) {
        if (contract::plain_schema(property)) std::erase(required, Json{name});
        properties.set(name, make_private_fields_optional(property));
    }
    schema.set("properties", std::move(properties));
    schema.set("required", std::move(required));
    return schema;
}

const Json* find_nested_member(const Json* value, std::span<const std::string> steps) {
    for (const auto& step : steps)
        if (value != nullptr) value = value->find(step);
    return value;
}

}  // namespace

ImportColumns::ImportColumns(ArgumentFields fields, std::vector<std::string> header,
                             const std::vector<std::string>& maps)
    : fields_{std::move(fields)},
      erasable_fields_{fields_.action(), make_private_fields_optional(fields_.schema().document())},
      header_{std::move(header)},
      paths_(header_.size()) {
    std::set<std::size_t> mapped_columns;
    for (const auto& map : maps) mapped_columns.insert(apply_map(map));
    const std::set<std::string> mapped_paths{paths_.begin(), paths_.end()};
    for (std::size_t column = 0; column < header_.size(); ++column) {
        if (mapped_columns.contains(column)) continue;
        if (auto path = find_path(header_[column]); !mapped_paths.contains(path))
            paths_[column] = std::move(path);
    }
    check_matches();
}

std::size_t ImportColumns::apply_map(const std::string& map) {
    const auto equals = map.rfind('=');
    if (equals == std::string::npos)
        throw UsageError{"--map needs COLUMN=FIELD, for example --map 'Faculty=department'."};
    const auto name = map.substr(0, equals);
    const auto field = map.substr(equals + 1);
    const auto found = std::ranges::find(header_, fold_column_name(name), fold_column_name);
    if (found == header_.end())
        throw UsageError{"The file has no column " + name + ". Write --map COLUMN=FIELD."};
    const auto column = static_cast<std::size_t>(found - header_.begin());
    paths_[column] = find_path(field);
    if (paths_[column].empty() && !field.empty())
        throw UsageError{fields_.action() + " has no field " + field +
                         ". `jotchain actions` lists its fields."};
    return column;
}

std::string ImportColumns::find_path(const std::string& name) const {
    if (fields_.find(name)) return name;
    for (int rating = 3; rating > 0; --rating) {
        std::vector<std::string> paths;
        for (const auto& field : fields_.fields())
            if (rate_column_name(name, field) == rating) paths.push_back(field.path);
        if (paths.size() > 1)
            throw UsageError{name + " can mean " + paths[0] + " or " + paths[1] +
                             ". Choose one with --map COLUMN=FIELD."};
        if (!paths.empty()) return paths[0];
    }
    return {};
}

void ImportColumns::check_matches() const {
    for (const auto& field : fields_.fields()) {
        const auto count = std::ranges::count(paths_, field.path);
        const auto option = " with --map 'COLUMN=" + field.path + "'.";
        if (count > 1)
            throw UsageError{"Several columns match " + field.path + ". Choose one" + option};
        if (count == 0 && field.is_required)
            throw UsageError{fmt::format("No column matches {}. The first row has these columns: "
                                         "\"{}\". Rename one, or choose one{}",
                                         field.path, fmt::join(header_, "\", \""), option)};
    }
}

ImportRow ImportColumns::read(const csv::Row& source) const {
    ImportRow row;
    row.number = source.number;
    const auto refuse = [&row](std::string why) {
        row.set_status(RowStatus::faulty, std::move(why));
        return row;
    };
    if (source.cells.size() > header_.size())
        return refuse("The row has more cells than the header. Put quotes around text that "
                      "contains the separator.");
    if (std::ranges::any_of(fields_.fields(), &ArgumentField::is_private) &&
        std::ranges::any_of(source.cells, has_line_break))
        return refuse("A cell has a line break, so it may contain private values of other rows. "
                      "Remove the line break, or the stray quotes that join the rows.");
    ArgumentFields::Texts texts;
    std::vector<const ArgumentField*> erased;
    for (std::size_t column = 0; column < paths_.size(); ++column) {
        const auto* field = fields_.find(paths_[column]);
        const auto cell =
            column < source.cells.size() ? trim_non_breaking_spaces(source.cells[column]) : "";
        if (field == nullptr || (cell.empty() && !field->is_required)) continue;
        if (is_spreadsheet_error(cell))
            return refuse(field->path + " is an error value of a spreadsheet. Correct the cell.");
        if (may_have_lost_letter(cell))
            row.add_warning(field->path +
                            " may have lost a letter. Save the original sheet as CSV UTF-8.");
        if (cell.empty() && field->is_private && !field->parse(cell))
            erased.push_back(field);
        else
            texts.emplace_back(field->path, cell);
    }
    auto action = erasable_fields_.make_action(texts);
    if (!action) return refuse(action.error());
    row.action = std::move(*action);
    for (const auto* field : erased) {
        field->set_in(row.action, Json::Array{});
        row.empty_field = field->path;
    }
    return row;
}

bool ImportColumns::keep_other_values(const Json& record, Json& action) const {
    bool has_copied = false;
    for (const auto& field : fields_.fields()) {
        if (find_nested_member(&action, field.steps)) continue;
        const Json* value = find_nested_member(&record, field.steps);
        if (value == nullptr && field.steps.size() > 1)
            value = find_nested_member(&record, std::span{field.steps}.subspan(1));
        if (value == nullptr) continue;
        const bool is_kept = !field.is_private && std::ranges::count(paths_, field.path) == 0;
        if (!is_kept && *value != Json{""}) continue;
        field.set_in(action, *value);
        has_copied = true;
    }
    return has_copied;
}

}  // namespace tables
