// SPDX-License-Identifier: Apache-2.0
#include "tables/columns.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <span>
#include <utility>

#include "client/files/file_arguments.hpp"
#include "registers/table.hpp"
#include "registers/types/value_type.hpp"
#include "tables/layout/sheet_header.hpp"
#include "tables/registers/row_sealer.hpp"
#include "text/normal_form.hpp"
#include "text/spellings.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

const Json* find_nested_member(const Json* value, std::span<const std::string> steps) {
    for (const auto& step : steps)
        if (value != nullptr) value = value->find(step);
    return value;
}

[[noreturn]] void refuse_column_choice(const std::string& option, const std::string& value,
                                       std::string message) {
    throw ImportError{
        {"bad_choice", std::move(message), Json::object({{"option", option}, {"value", value}})}};
}

/// Returns the value of `--map` or `--join`.
std::string write_column_choice(const std::vector<std::size_t>& columns, const std::string& path) {
    std::string value;
    for (const auto column : columns)
        value += fmt::format("{}#{}", value.empty() ? "" : "+", column + 1);
    return value + '=' + path;
}

/// Returns true if `name` has the first word of `part`, and more.
bool includes_name_part(std::string_view name, std::string_view part) {
    const auto wanted = text::fold_name(part.substr(0, part.find_first_of(" -")));
    if (text::fold_name(name) == text::fold_name(part)) return false;
    for (std::size_t at = 0, end = 0; at < name.size(); at = end + 1) {
        end = std::min(name.find_first_of(" ,-", at), name.size());
        if (text::fold_name(name.substr(at, end - at)) == wanted) return true;
    }
    return false;
}

bool names_one_of(const std::vector<registers::Column>& columns, const std::string& header) {
    return std::ranges::any_of(columns, [&](const auto& one) { return names_column(one, header); });
}

bool names_derived_column(const registers::ActionDescription& action, const std::string& header) {
    return action.takes_record() && names_one_of(action.table().derived, header);
}

}  // namespace

bool names_column(const registers::Column& column, const std::string& header) {
    const auto folded = text::fold_name(header);
    return text::fold_name(column.name) == folded ||
           std::ranges::count(column.labels.by_language | std::views::values, folded,
                              text::fold_name) > 0;
}

ImportColumns::ImportColumns(ArgumentFields fields, const sheets::Rows& rows,
                             std::size_t header_index, const ImportChoices& choices)
    : fields_{std::move(fields)},
      names_{fields_},
      rows_{rows},
      header_index_{header_index},
      header_{list_column_names(rows[header_index])} {
    paths_.resize(header_.size());
    for (const auto& map : choices.maps) apply_choice("map", map);
    for (const auto& join : choices.joins) apply_choice("join", join);
    for (const auto& value : choices.find_by) choose_meaning(value);
    const bool is_name_chosen = std::ranges::count(paths_, names_.name_path()) > 0;
    match_names();
    if (!names_.name_path().empty() && !is_name_chosen) propose_join(names_.name_path());
    check_matches();
    if (questions_.empty()) ask_about_similar_headings();
}

std::vector<std::size_t> ImportColumns::columns_of(const std::string& path) const {
    if (const auto join = joins_.find(path); join != joins_.end()) return join->second;
    std::vector<std::size_t> columns;
    for (std::size_t column = 0; column < paths_.size(); ++column)
        if (paths_[column] == path) columns.push_back(column);
    return columns;
}

std::set<std::string> ImportColumns::find_fields(const std::string& option,
                                                 const std::vector<std::string>& values) const {
    std::set<std::string> found;
    for (const auto& value : values) {
        const auto meant = names_.find(value).paths;
        if (meant.size() != 1)
            refuse_column_choice(
                option, value,
                fmt::format(
                    "--{} {} does not name one field of {}. `jotchain actions` lists its fields.",
                    option, value, fields_.action()));
        found.insert(meant[0]);
    }
    return found;
}

void ImportColumns::choose_meaning(const std::string& value) {
    const auto equals = value.find('=');
    if (equals == std::string::npos || equals + 1 == value.size())
        refuse_column_choice(
            "find-by", value,
            "--find-by needs FIELD=COLUMN, for example --find-by invoice=invoice_no.");
    const auto path = *find_fields("find-by", {value.substr(0, equals)}).begin();
    if (registers::read_column_type(fields_.find(path)->schema).target.empty())
        refuse_column_choice("find-by", value, "--find-by: " + path + " is no reference.");
    meanings_[path] = value.substr(equals + 1);
}

std::string ImportColumns::find_chosen_meaning(const std::string& path) const {
    return meanings_.contains(path) ? meanings_.at(path) : "";
}

bool ImportColumns::is_export() const {
    return fields_.description().takes_record() &&
           std::ranges::count(header_, std::string{registers::kRevisionArgument}) > 0;
}

const ArgumentField* ImportColumns::find_identifying_field() const {
    const auto& action = fields_.description();
    if (action.verb() != registers::Verb::update) return nullptr;
    const ArgumentField* found = nullptr;
    for (const auto& path : paths_) {
        const auto* field = fields_.find(path);
        if (field == nullptr || field->steps.size() != 2) continue;
        if (field->about.is_key) return nullptr;
        if (found == nullptr && action.table().column(field->short_path()).is_unique) found = field;
    }
    return found;
}

bool ImportColumns::fits() const {
    const auto& action = fields_.description();
    const auto is_known = [&action](const std::string& header) {
        return names_one_of(action.table().columns, header) ||
               names_derived_column(action, header) ||
               text::fold_name(header) == registers::kRevisionArgument;
    };
    for (const auto column : columns_of(""))
        if (!action.takes_record() || !is_known(header_[column])) return false;
    return !header_.empty() && std::ranges::none_of(questions_, [](const Question& question) {
        return question.remark.code == "no_column";
    });
}

std::optional<std::size_t> ImportColumns::find_column(const std::string& name) const {
    if (const auto same = std::ranges::find(header_, name); same != header_.end())
        return same - header_.begin();
    const auto folded = text::fold_name(name);
    for (std::size_t column = 0; column < header_.size(); ++column)
        if (name == fmt::format("#{}", column + 1)) return column;
    const auto similar = std::ranges::find(header_, folded, text::fold_name);
    if (folded.empty() || similar == header_.end()) return std::nullopt;
    return similar - header_.begin();
}

void ImportColumns::apply_choice(const std::string& option, const std::string& value) {
    const bool is_join = option == "join";
    const std::string form = is_join ? "COLUMN+COLUMN=FIELD" : "COLUMN=FIELD";
    const auto refuse = [&](std::string why) {
        refuse_column_choice(option, value, std::move(why));
    };
    const auto equals = value.rfind('=');
    if (equals == std::string::npos)
        refuse(fmt::format("--{0} needs {1}, for example --{0} '{2}'.", option, form,
                           is_join ? "First name+Last name=name" : "Faculty=department"));
    const auto field = value.substr(equals + 1);
    const auto paths = names_.find(field).paths;
    if (paths.size() > 1)
        refuse(fmt::format("{} can mean {}. Choose one with --{} {}.", field,
                           fmt::join(paths, " or "), option, form));
    if (paths.empty() && (is_join || !field.empty()))
        refuse(fields_.find(field) != nullptr ? field + " takes a file, which no cell can have."
                                              : fields_.action() + " has no field " + field +
                                                    ". `jotchain actions` lists its fields.");
    std::vector<std::size_t> columns;
    for (std::size_t at = 0, end = 0; at <= equals; at = end + 1) {
        end = is_join ? std::min(value.find('+', at), equals) : equals;
        const auto name = value.substr(at, end - at);
        const auto column = find_column(name);
        if (!column)
            refuse(fmt::format("The file has no column {}. Write --{} {}.", name, option, form));
        columns.push_back(*column);
        chosen_.insert(*column);
    }
    if (columns.size() > 1 && fields_.find(paths[0])->schema.find("type") &&
        *fields_.find(paths[0])->schema.find("type") != Json{"string"})
        refuse(paths[0] + " is no text, so it cannot be joined from several columns.");
    assign(columns, paths.empty() ? "" : paths[0], is_join);
}

void ImportColumns::assign(const std::vector<std::size_t>& columns, const std::string& path,
                           bool is_join) {
    if (is_join) std::ranges::replace(paths_, path, std::string{});
    for (const auto column : columns) {
        if (const auto join = joins_.find(paths_[column]); join != joins_.end())
            std::erase(join->second, column);
        paths_[column] = path;
    }
    if (is_join) joins_[path] = columns;
}

ColumnNames::Meaning ImportColumns::find_meaning(std::size_t column) const {
    if (chosen_.contains(column)) return {};
    const auto& name = header_[column];
    auto meaning = names_.find(name);
    // The derived column `Fee (gross)` is not the member `fee` with a hint.
    if (!meaning.paths.empty() && meaning.rank <= ColumnNames::kPlainRank &&
        names_derived_column(fields_.description(), name))
        return {};
    if (!is_export()) return meaning;
    // An export from the middle of a change of type has the old member beside the new one.
    if (const auto& present = fields_.description().table().lineage.find_column(name);
        present != name && fields_.find(name) == nullptr &&
        std::ranges::count(header_, present) > 0)
        return {};
    // `checked.by` is a part of a sign-off, and not the member `checked_by`.
    for (const std::string_view part : {".at", ".by", ".meaning", ".name", ".unsigned"})
        if (name.ends_with(part) && fields_.find(name) == nullptr) return {};
    // A member can have the label `Revision`, and then its own column comes first.
    if (name == registers::kRevisionArgument) meaning.rank = std::min(meaning.rank, 1);
    // `Tool (Maker)` has the titles for the references in `Tool`, and is not the member `maker`.
    const auto has_titles_for = [&](const std::string& other) {
        if (!name.starts_with(other + " (")) return false;
        return std::ranges::any_of(names_.find(other).paths, [this](const auto& path) {
            return !registers::read_column_type(fields_.find(path)->schema).target.empty();
        });
    };
    const auto has_label = [&](const auto& path) {
        return std::ranges::count(fields_.find(path)->about.labels, name) > 0;
    };
    if (std::ranges::any_of(header_, has_titles_for) &&
        std::ranges::none_of(meaning.paths, has_label))
        return {};
    return meaning;
}

void ImportColumns::match_names() {
    const std::set<std::string> chosen_paths{paths_.begin(), paths_.end()};
    std::vector<ColumnNames::Meaning> meanings;
    std::map<std::string, int> best_ranks;  // by path; all plain ranks count as one
    for (std::size_t column = 0; column < header_.size(); ++column) {
        auto meaning = find_meaning(column);
        meaning.rank = std::min(meaning.rank, ColumnNames::kPlainRank);
        for (const auto& path : meaning.paths)
            best_ranks[path] = std::max(best_ranks[path], meaning.rank);
        meanings.push_back(std::move(meaning));
    }
    for (std::size_t column = 0; column < header_.size(); ++column) {
        const auto& [rank, paths] = meanings[column];
        if (paths.size() == 1 && !chosen_paths.contains(paths[0]) && rank == best_ranks[paths[0]])
            paths_[column] = paths[0];
        if (paths.size() < 2 || rank < ColumnNames::kPlainRank) continue;
        Question question{{"several_fields",
                           fmt::format("{} can mean {}. Choose one with --map COLUMN=FIELD.",
                                       header_[column], fmt::join(paths, " or ")),
                           Json::object({{"column", header_[column]}}), column},
                          "map"};
        for (const auto& path : paths) question.choices.push_back(make_choice({column}, path));
        questions_.push_back(std::move(question));
    }
}

void ImportColumns::propose_join(const std::string& path) {
    std::map<NamePart, std::size_t> parts;
    for (std::size_t column = 0; column < header_.size(); ++column)
        if (paths_[column].empty() && !chosen_.contains(column))
            parts.emplace(find_name_part(header_[column]), column);
    const auto matched = columns_of(path);
    const bool has_given = parts.contains(NamePart::given);
    const bool has_family = parts.contains(NamePart::family);
    if (matched.size() == 1 && !has_given && !has_family)
        return ask_about_unnamed_column(matched[0], path);
    // Beside `Surname` or `Vorname`, the column `Name` may have only the other half.
    const bool may_be_half = matched.size() == 1 && has_given != has_family &&
                             !text::fold_name(header_[matched[0]]).contains("full");
    // Both parts together are a better match than `Name (father)`.
    const bool has_plain_match = std::ranges::any_of(matched, [this](std::size_t column) {
        return names_.find(header_[column]).rank >= ColumnNames::kPlainRank;
    });
    if (!may_be_half && (has_plain_match || !has_given || !has_family)) return;
    std::optional is_split{true};
    if (may_be_half) {
        is_split =
            are_half_names(matched[0], parts[has_given ? NamePart::given : NamePart::family]);
        if (is_split == false) return;
        parts[has_given ? NamePart::family : NamePart::given] = matched[0];
    }
    parts.erase(NamePart::none);
    std::vector<std::size_t> columns;
    for (const auto& part : parts) columns.push_back(part.second);
    if (header_[columns.back()] == "姓") std::ranges::reverse(columns);
    auto question = make_join_question(columns, matched, path);
    // A public name is that of a thing, such as a course beside the surname of its teacher.
    if (matched.size() == 1 && !fields_.find(path)->is_private) {
        question.proposal = question.choices.back().value;
    } else if (is_split == true) {
        question.proposal = question.choices.front().value;
        assign(columns, path, true);
    }
    questions_.push_back(std::move(question));
}

/// A header that is merged over two columns names only the first.
void ImportColumns::ask_about_unnamed_column(std::size_t name_column, const std::string& path) {
    const auto next = name_column + 1;
    if (next < header_.size() && header_[next].empty() && !chosen_.contains(next) &&
        are_half_names(name_column, next) == true)
        questions_.push_back(make_join_question({name_column, next}, {name_column}, path));
}

Question ImportColumns::make_join_question(const std::vector<std::size_t>& columns,
                                           const std::vector<std::size_t>& matched,
                                           const std::string& path) const {
    auto reversed = columns;
    std::ranges::rotate(reversed, reversed.end() - 1);
    Question question{Remark{"join",
                             path + " seems to be split over several columns. --join decides how.",
                             Json::object({{"field", path}})},
                      "join",
                      {make_choice(columns, path), make_choice(reversed, path)}};
    if (matched.size() == 1) question.choices.push_back(make_choice(matched, path));
    return question;
}

std::optional<bool> ImportColumns::are_half_names(std::size_t name_column,
                                                  std::size_t part_column) const {
    bool has_half = false;
    bool has_whole = false;
    bool has_single_word = false;
    for (auto index = header_index_ + 1; index < rows_.size(); ++index) {
        const auto name = text::clean(rows_[index][name_column].shown);
        const auto part = text::clean(rows_[index][part_column].shown);
        if (name.empty() || part.empty() || name == header_[name_column]) continue;
        (includes_name_part(name, part) ? has_whole : has_half) = true;
        has_single_word = has_single_word || !name.contains(' ');
    }
    if (has_half && (has_whole || !has_single_word)) return std::nullopt;
    return has_half;
}

Question::Choice ImportColumns::make_choice(const std::vector<std::size_t>& columns,
                                            const std::string& path) const {
    Question::Choice choice{write_column_choice(columns, path)};
    if (header_index_ + 1 == rows_.size()) return choice;
    std::vector<std::string_view> cells;
    for (const auto column : columns) cells.push_back(rows_[header_index_ + 1][column].shown);
    choice.examples.push_back(text::clean(fmt::format("{}", fmt::join(cells, " "))));
    return choice;
}

void ImportColumns::check_matches() {
    // A table without required columns must not take the rows of any file as empty records.
    bool needs_any = fields_.description().takes_record() &&
                     columns_of("").size() == paths_.size() &&
                     std::ranges::none_of(fields_.fields(), &ArgumentField::is_required);
    for (const auto& field : fields_.fields()) {
        auto columns = columns_of(field.path);
        const bool is_needed =
            field.is_required || (field.steps.size() > 1 && !field.about.is_number &&
                                  !takes_files(field) && std::exchange(needs_any, false));
        const auto option = " with --map 'COLUMN=" + field.path + "'";
        Question question{{{}, {}, Json::object({{"field", field.path}})}, "map"};
        if (columns.size() > 1 && !joins_.contains(field.path)) {
            question.remark.code = "several_columns";
            question.remark.message = "Several columns match " + field.path + ". Choose one" +
                                      option + ", or join them with --join.";
        } else if (columns.empty() && is_needed && !takes_files(field) &&
                   (field.about.is_key ? find_identifying_field() == nullptr : !is_export()) &&
                   &field != find_reason_field(fields_)) {
            const auto row = header_index_ == 0
                                 ? "The first row"
                                 : fmt::format("Row {}", rows_[header_index_].number());
            question.remark.code = "no_column";
            question.remark.message = fmt::format(
                "No column matches {}. {} has these columns: \"{}\". Rename one, or choose one{}. "
                "If another row names the columns, pass --header-row.",
                field.path, row, fmt::join(header_, "\", \""), option);
            if (const auto update = fields_.find_update();
                !field.about.is_key && fields_.description().verb() == registers::Verb::create &&
                !update.empty())
                question.remark.message +=
                    " If the file only corrects records, use --action " + update + '.';
            columns = columns_of("");
        } else {
            continue;
        }
        for (const auto column : columns)
            question.choices.push_back(make_choice({column}, field.path));
        questions_.push_back(std::move(question));
    }
}

Question ImportColumns::ask_about_column(const char* code, std::size_t column,
                                         const std::string& path, const std::string& why) const {
    const auto& heading = header_[column];
    return {
        {code,
         fmt::format("{0} {1} To save it, pass --map '{0}={2}'. To ignore it, pass --map '{0}='.",
                     heading, why, fields_.find(path)->short_path()),
         Json::object({{"column", heading}, {"field", path}}), column},
        "map",
        {make_choice({column}, path), make_choice({column}, "")}};
}

void ImportColumns::ask_about_similar_headings() {
    const auto& action = fields_.description();
    for (const auto column : columns_of("")) {
        const auto& heading = header_[column];
        // An export has further columns for the titles of references and the parts of sign-offs.
        const bool is_of_export = is_export() && heading.find_first_of("(.") != std::string::npos;
        if (chosen_.contains(column) || is_of_export || !names_.find(heading).paths.empty() ||
            names_one_of(action.table().columns, heading) ||
            names_derived_column(action, heading) || heading == registers::kRevisionArgument)
            continue;
        bool is_filled = false;
        for (auto index = header_index_ + 1; index < rows_.size() && !is_filled; ++index)
            is_filled = !rows_[index][column].shown.empty();
        const auto similar = std::ranges::find_if(fields_.fields(), [&](const auto& field) {
            return !takes_files(field) && &field != find_reason_field(fields_) &&
                   !field.about.is_key && columns_of(field.path).empty() &&
                   resembles_field(heading, field);
        });
        if (is_filled && similar != fields_.fields().end())
            questions_.push_back(
                ask_about_column("similar_heading", column, similar->path,
                                 "fits no field, but resembles " + similar->short_path() + '.'));
    }
}

bool ImportColumns::keep_other_values(const Json& record, Json& action) const {
    bool has_copied = false;
    for (const auto& field : fields_.fields()) {
        if (field.find_in(action)) continue;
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
