// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/contract_from_file.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "client/clock.hpp"
#include "client/contract_source.hpp"
#include "client/contracts/needed_switch.hpp"
#include "client/user_files.hpp"
#include "contract/formats.hpp"
#include "design/blocks/sheet_blocks.hpp"
#include "design/columns/drop_downs.hpp"
#include "design/contract_room.hpp"
#include "design/names.hpp"
#include "design/proposal.hpp"
#include "design/second_workbook/extension.hpp"
#include "node/files/file_versions.hpp"
#include "programs/jotchain/cli/confirm.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/development/import_command.hpp"
#include "programs/jotchain/commands/development/proposal_questions.hpp"
#include "programs/jotchain/commands/development/proposal_report.hpp"
#include "programs/jotchain/commands/records/import_report.hpp"
#include "tables/registers/local_times.hpp"

namespace programs {

using namespace client;

namespace {

design::AuditChoices choose_audit(const ProposalOptions& options) {
    auto audit = options.audit;
    const auto& sign_off = options.sign_off;
    if (options.declines_history && (options.keeps_history || options.history_years))
        throw UsageError{"--no-history contradicts --history and --history-years. Pass only one."};
    if (options.declines_history) audit.keeps_history = false;
    if (!options.erase_role.empty()) audit.erase_role = options.erase_role;
    if (!audit.keeps_history && options.add_to.empty() &&
        audit.erase_role != design::kDefaultEraseRole)
        throw UsageError{"--erase-role needs a history. Leave out --no-history."};
    if (sign_off.meaning.empty() && (sign_off.excludes_authors || sign_off.locks ||
                                     sign_off.role != design::SignOffChoices{}.role))
        throw UsageError{"--sign-role, --not-author and --locks need --sign MEANING."};
    audit.years = options.history_years.value_or(0);
    if (!sign_off.meaning.empty()) audit.sign_off = sign_off;
    return audit;
}

/// Without a node or a data directory, the source is for a new network.
void require_switched_network(const ProposalOptions& options) {
    const auto& common = options.common;
    if (!options.add_to.empty() || !common.node_url.empty())
        require_switched(common.node());
    else if (const auto version = node::find_protocol_version(common.home))
        require_switched(*version);
}

class ProposalCommand {
  public:
    ProposalCommand(const std::string& name, const ProposalOptions& options)
        : name_{name}, options_{options}, bytes_{read_bytes(options.file, text::kTableLimit)} {
        choices_.title = name.empty() ? name_file() : name;
        if (!options.role.empty()) choices_.role = options.role;
        choices_.utc_offset = find_utc_offset();
        choices_.time_zone = tables::name_machine_zone();
        choices_.audit = choose_audit(options);
        choices_.encoding = options.encoding;
        choices_.wants_pictures = true;
        // A script that answers the question has not seen the lists that it would publish.
        choices_.takes_drop_downs = options.takes_drop_downs || is_at_terminal();
        choices_.finds_keys_by_values = is_at_terminal();
        choices_.stated = {.role = !options.role.empty(),
                           .history = options.keeps_history || options.declines_history ||
                                      options.history_years,
                           .erase_role = !options.erase_role.empty(),
                           .reasons = choices_.audit.needs_reasons};
        choices_.other_sheets = {.date_order = options.date_order,
                                 .decimal_mark = options.decimal_mark};
        for (const auto& sheet : options.sheets)
            design::choose_block(choices_, sheet).is_left_out = false;
        for (const auto& sheet : options.records.joined)
            design::choose_block(choices_, sheet).joins_siblings = true;
        if (!options.sheets.empty()) choices_.other_sheets.is_left_out = true;
        apply_record_options(options.records, choices_);
    }

    void run() {
        survey_sheets();
        check_record_options(options_.records, choices_, surveys_);
        for (const auto ask : {ask_about_headers, ask_about_ranges, ask_about_headers,
                               ask_about_odd_rows, ask_about_layouts, ask_about_siblings})
            if (is_at_terminal() && ask(surveys_, choices_)) survey_sheets();
        if (!options_.add_to.empty()) {
            const auto asked = options_.common.node();
            register_ = design::request_register(asked, options_.add_to, [] {});
            choices_.retired = design::request_retired_names(asked);
        }
        for (const auto& sheet : options_.sheets)
            if (!std::ranges::contains(surveys_, sheet, &design::SheetSurvey::name))
                throw UsageError{"The file has no sheet " + sheet +
                                 ". Correct --sheet, or choose cells with --range."};
        if (surveys_.front().name.empty()) choose_sheet(0).label = name_file();  // CSV
        propose();
        apply_column_options();
        check_column_options();
        answer_column_questions();
        for (std::size_t index = 0; index < surveys_.size(); ++index)
            if (surveys_[index].is_left_out) print_table(index);
        require_complete_sheets();
        require_source();
        const auto path = choose_path(proposal_.contract);
        for (const auto sheet : proposal_.order) print_table(sheet);
        confirm(path);
        write_text(path, proposal_.source);
        print_next_steps(path);
    }

  private:
    [[nodiscard]] std::string name_file() const {
        return std::filesystem::path{options_.file}.stem().string();
    }

    [[nodiscard]] bool is_at_terminal() const {
        return !options_.yes && ::isatty(STDIN_FILENO) == 1;
    }

    /// Returns the name with which an option chooses a table, or nothing if it needs none.
    [[nodiscard]] std::string name_for_options(std::size_t index) const {
        return surveys_.size() > 1 ? surveys_[index].name : "";
    }

    void survey_sheets() {
        surveys_ = design::survey_file(bytes_, choices_, [] {});
    }

    void propose() {
        design::plan_list_tables(surveys_, choices_);
        if (register_.empty()) {
            proposal_ = design::propose(surveys_, choices_);
            return;
        }
        extension_ = design::extend_register(register_, surveys_, choices_, [] {});
        surveys_ = extension_->surveys;
        proposal_ = extension_->proposal;
    }

    /// The user may still have the source of an earlier version under the name of its contract.
    [[nodiscard]] std::string choose_path(const std::string& contract) const {
        if (!extension_) return choose_source_file(contract);
        return choose_source_file(
            name_.empty() ? fmt::format("{}_v{}", contract, extension_->version) : name_);
    }

    /// Returns the sheet and the index of each column that the user means.
    [[nodiscard]] std::vector<std::pair<std::size_t, std::size_t>> find_columns(
        const std::string& given) const {
        std::vector<std::pair<std::size_t, std::size_t>> found;
        for (const auto index : proposal_.order) {
            const auto& sheet = proposal_.sheets[index];
            if (!surveys_[index].list_of.empty()) continue;
            for (std::size_t column = 0; column < sheet.columns.size(); ++column) {
                const auto& name = sheet.columns[column].member.name;
                if (given == name || given == sheet.collection + '.' + name ||
                    given == surveys_[index].columns[column].header)
                    found.emplace_back(index, column);
            }
        }
        return found;
    }

    design::ColumnChoices& choose(const std::string& given) {
        const auto found = find_columns(given);
        if (found.size() != 1)
            throw UsageError{fmt::format(
                "{} {}. Name it as the proposal does, with its collection: COLLECTION.MEMBER.",
                found.empty() ? "The file has no column" : "Several columns are called", given)};
        return choose_sheet(found[0].first).columns[found[0].second];
    }

    design::SheetChoices& choose_sheet(std::size_t index) {
        return design::choose_block(choices_, surveys_[index].name);
    }

    design::SheetChoices& choose_collection(const std::string& name, const char* option) {
        const auto sheet =
            std::ranges::find(proposal_.sheets, name, &design::ProposedSheet::collection);
        if (name.empty() || sheet == proposal_.sheets.end())
            throw UsageError{
                fmt::format("The proposal has no collection {}. Correct {}.", name, option)};
        return choose_sheet(static_cast<std::size_t>(sheet - proposal_.sheets.begin()));
    }

    void apply_column_options() {
        for (const auto& given : options_.public_columns) choose(given).is_public = true;
        for (const auto& given : options_.private_columns) choose(given).is_public = false;
        for (const auto& given : options_.required_columns) choose(given).is_optional = false;
        for (const auto& given : options_.keys) {
            // A file can have a column with this name.
            if (given == "auto" && find_columns(given).empty())
                choices_.finds_keys_by_values = true;
            else
                choose(given).is_key = true;
        }
        for (const auto& given : options_.omitted) choose(given).is_left_out = true;
        for (const auto& given : options_.numbered)
            choose_collection(given, "--number").has_number = true;
        for (const auto& given : options_.writers) {
            const auto equals = given.find('=');
            if (equals == std::string::npos || equals + 1 == given.size())
                throw UsageError{"--writer needs COLLECTION=ROLE, such as invoices=cashier."};
            choose_collection(given.substr(0, equals), "--writer").role = given.substr(equals + 1);
        }
        for (const auto& given : options_.types) {
            const auto equals = given.rfind('=');
            if (equals == std::string::npos)
                throw UsageError{"--type needs COLUMN=TYPE, for example --type year=string."};
            auto& chosen = choose(given.substr(0, equals));
            auto& type = chosen.type = given.substr(equals + 1);
            for (std::size_t decimals = 1; decimals <= contract::kDeclaredDecimalsMax; ++decimals)
                if (type == fmt::format("decimal({})", decimals)) {
                    type = "decimal";
                    chosen.decimals = decimals;
                }
            for (const auto index : proposal_.order)
                if (type == "ref:" + proposal_.sheets[index].collection)
                    type = design::PossibleType{design::Kind::ref, 0, index}.name();
        }
        propose();
    }

    /// A key makes references possible, so the answers can bring further questions.
    void answer_column_questions() {
        while (is_at_terminal() && ask_about_columns(surveys_, proposal_, choices_)) propose();
        if (options_.yes && decline_open_keys(surveys_, proposal_, choices_)) propose();
    }

    void check_column_options() const {
        for (const auto index : proposal_.order)
            for (const auto& [column, chosen] : choices_.of(surveys_[index].name).columns)
                check_choice(chosen, surveys_[index].columns[column],
                             proposal_.sheets[index].columns[column]);
    }

    void check_choice(const design::ColumnChoices& chosen, const design::ColumnSurvey& survey,
                      const design::ProposedColumn& column) const {
        const auto& member = column.member;
        if (column.is_left_out) return;
        if (chosen.is_public == false && !member.is_private)
            throw UsageError{member.name +
                             " cannot be private, because keys and references are public."};
        const bool is_decimal = member.kind == design::Kind::decimal;
        if (chosen.type.starts_with("decimal(") ||
            (is_decimal && chosen.decimals > 0 && chosen.decimals != member.decimals))
            throw UsageError{fmt::format("To keep its values, {} needs {} to {} decimals.",
                                         member.name, survey.decimals_min, survey.decimals_max)};
        if (chosen.type.empty() || chosen.type == column.type.name()) return;
        if (chosen.type == "choice" && survey.choices.empty())
            throw UsageError{fmt::format("{} cannot be a choice. A choice has 1 to {} different "
                                         "values, each a line of at most {} characters.",
                                         member.name, design::kChoicesMax,
                                         design::kLabelCharactersMax)};
        std::vector<std::string> names;
        names.reserve(column.types.size());
        for (const auto& type : column.types) names.push_back(name_type(type, proposal_));
        throw UsageError{fmt::format(
            "The type of {} can be one of: {}.{}", member.name, join(names),
            chosen.type == "choice" && member.is_private && !choices_.takes_drop_downs
                ? " Choices are part of the source, so they need --public or --drop-downs."
                : "")};
    }

    void require_complete_sheets() const {
        std::vector<std::string> problems;
        for (const auto sheet : proposal_.order) {
            try {
                require_complete(sheet);
            } catch (const UsageError& error) {
                const auto& name = surveys_[sheet].name;
                problems.push_back(
                    (surveys_.size() > 1 && !name.empty() ? "Sheet " + name + ": " : "") +
                    error.what());
            }
        }
        if (!problems.empty()) throw UsageError{join(problems, "\n")};
    }

    void require_complete(std::size_t index) const {
        const auto& sheet = proposal_.sheets[index];
        require_answers(name_sheet_in(sheet.questions, name_for_options(index)));
        if (const auto& fault = surveys_[index].first_fault; fault && surveys_[index].rows == 0)
            throw UsageError{
                fmt::format("Every row of {} is faulty, so nothing was written. Row {}: {}",
                            sheet.label, fault->row, fault->remark.message)};
    }

    void require_source() {
        if (proposal_.order.empty())
            throw RefusedError{"The file gives no valid register: all sheets are hidden. Choose "
                               "some with --sheet."};
        if (!extension_) design::fit_into_contract(surveys_, proposal_, choices_, [] {});
        if (proposal_.obstacle) throw RefusedError{proposal_.obstacle->message};
    }

    void print_table(std::size_t index) const {
        print_sheet(surveys_[index], proposal_, index, name_for_options(index));
    }

    void confirm(const std::string& path) const {
        print("The import publishes the PUBLIC columns permanently. Keys and references must be "
              "public; --key and --private choose others. The names of all tables and columns are "
              "public too.");
        if (const auto& audit = (extension_ ? extension_->choices : choices_).audit;
            audit.keeps_history)
            print(fmt::format("Replaced and deleted private values stay {}until a wallet with the "
                              "role {} erases them.",
                              audit.years > 0 ? fmt::format("for {} years, or ", audit.years) : "",
                              audit.erase_role));
        else if (std::ranges::any_of(proposal_.sheets, &design::ProposedSheet::has_private_members))
            print("These tables keep no history, so nodes delete their replaced private values.");
        const bool has_lists = print_choices(proposal_, choices_.takes_drop_downs);
        if (options_.yes) return;
        require_yes("Write " + path + " with these public columns" +
                        (has_lists ? " and lists?" : "?"),
                    "nothing was written");
    }

    void print_next_steps(const std::string& path) const {
        std::vector<std::string> roles;
        for (const auto index : proposal_.order) {
            const auto& writers = proposal_.sheets[index].role;  // the last of several is enough
            if (auto role = writers.substr(writers.rfind(' ') + 1);
                std::ranges::count(roles, role) == 0)
                roles.push_back(std::move(role));
        }
        for (const auto index : proposal_.order)
            if (proposal_.sheets[index].has_private_members())
                roles.push_back("reads_" + proposal_.sheets[index].collection);
        print("Created " + path + ". An admin registers it, gives its roles and imports the rows:");
        print("  jotchain contract register " + path);
        print("  jotchain roles WALLET --give " + join(roles, ","));
        if (const auto& sign_off = choices_.audit.sign_off)
            print("  jotchain roles WALLET --give " + sign_off->role);
        const auto compiled = lang::compile(proposal_.source).value();
        for (const auto index : proposal_.order) {
            const ImportedTable table{options_.file, bytes_, surveys_.size() > 1,
                                      design::names_other_block(surveys_[index].name)};
            print("  " + write_import_command(table, proposal_.sheets[index], compiled));
        }
    }

    std::string name_;
    const ProposalOptions& options_;
    std::string bytes_;
    design::Choices choices_;
    std::vector<design::SheetSurvey> surveys_;
    design::Proposal proposal_;
    std::vector<design::RegisteredPart> register_;  // of --add-to
    std::optional<design::Extension> extension_;
};

}  // namespace

void create_contract_from_file(const std::string& name, const ProposalOptions& options) {
    require_switched_network(options);
    try {
        ProposalCommand{name, options}.run();
    } catch (const tables::ImportError& error) {
        throw UsageError{options.file + ": " + error.what()};
    }
}

std::string choose_source_file(const std::string& name) {
    auto file = name + ".jot";
    if (std::filesystem::exists(file))
        throw RefusedError{file + " already exists. Choose another name."};
    return file;
}

}  // namespace programs
