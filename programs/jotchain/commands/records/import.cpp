// SPDX-License-Identifier: Apache-2.0
#include "tables/import.hpp"

#include <fmt/core.h>
#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <future>
#include <iostream>
#include <optional>

#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/files/earlier_output.hpp"
#include "client/user_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "contract/disclosure.hpp"
#include "programs/jotchain/cli/confirm.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/list_options.hpp"
#include "programs/jotchain/commands/records/import_report.hpp"
#include "registers/access/reader_sources.hpp"
#include "tables/layout/table_selection.hpp"
#include "tables/private_file.hpp"

namespace programs {

using namespace client;

namespace {

struct TableImportOptions {
    cli::CommonOptions common;
    tables::ImportSettings settings;
    tables::ImportChoices choices;
    std::string header_row;
    std::string file;
    std::string result;
    std::vector<std::string> reasons;  // a list, so that an empty reason differs from none
    ReaderOptions readers;
    bool yes = false;
    bool dry_run = false;
};

tables::ImportFile read_import_file(const TableImportOptions& options) {
    const auto& path = options.file;
    if (!std::filesystem::is_regular_file(path))
        throw UsageError{path + " is not a file. Pass the name of a CSV, .xlsx or .ods file."};
    if (std::filesystem::file_size(path) > sheets::kFileBytesMax)
        throw UsageError{fmt::format("{} is larger than {} MiB. Split it into several files.", path,
                                     sheets::kFileBytesMax >> 20)};
    const auto bytes = read_bytes(path, text::kTableLimit);
    try {
        const auto request = options.settings.asks_before_replacing ? tables::request_change_fields
                                                                    : tables::request_import_fields;
        return {bytes, request(options.common.node(), options.settings.action), options.choices};
    } catch (const tables::ImportError& error) {
        throw UsageError{path + ": " + error.what()};
    }
}

/// Each sheet of a workbook gets its own result, and so its own journal.
std::string choose_result_path(const TableImportOptions& options, tables::FileFormat format) {
    std::ranges::replace(format.sheet, '/', '_');
    if (options.result.empty())
        return std::filesystem::path{options.file}.replace_extension(
            (format.sheets.size() > 1 ? '.' + format.sheet : "") + ".result.csv");
    if (std::error_code ignored; std::filesystem::equivalent(options.file, options.result, ignored))
        throw UsageError{"--result would replace the file that is imported. Choose another name."};
    if (!may_replace_with_import_result(options.result))
        throw UsageError{options.result + " exists, and is not the result of an import. Choose "
                                          "another name with --result."};
    return options.result;
}

void confirm_import(std::int64_t rows) {
    ::tcflush(STDIN_FILENO, TCIFLUSH);  // a yes that was typed before the preview does not count
    require_yes(fmt::format("Save {} {}?", rows, rows == 1 ? "row" : "rows"), "nothing was saved");
}

class ImportCommand {
  public:
    ImportCommand(const TableImportOptions& options, const tables::ImportFile& file,
                  std::string result, tables::Import job)
        : options_{options}, file_{file}, result_{std::move(result)}, job_{std::move(job)} {}

    void run(jose::Signer& signer) {
        const auto readers = check_readers(signer, options_.settings.action);
        job_.check(signer, make_progress("Checked"));
        require_answers(job_.ask_about_replaced_values());
        if (!options_.common.json) report_.print_preview();
        if (count_changes() > 0)
            for (const auto& sentence : readers) print_error("note: " + sentence);
        note_readers_of_rows();
        if (!options_.settings.readers.empty() && report_.count(tables::RowStatus::unchanged) > 0)
            print_error("warning: Unchanged rows keep their readers. To share one, save it again "
                        "with `jotchain submit --readers`.");
        if (const auto use = job_.find_reason_use()) settle_reason(signer, *use);
        if (!options_.dry_run) save(signer);
        if (options_.common.json) print_json(report_.to_json());
        if (report_.count(tables::RowStatus::faulty) > 0) throw ExitCode{1};
    }

  private:
    using Timer = std::chrono::steady_clock;

    void say(const std::string& line) const {
        if (!options_.common.json) print(line);
    }
    /// The result prints at most one line per second.
    tables::RowProgress make_progress(const char* verb) const {
        return [this, verb, last = Timer::now()](std::size_t done, std::size_t all) mutable {
            if (done == all || Timer::now() - last < std::chrono::seconds{1}) return;
            last = Timer::now();
            say(fmt::format("{} {} of {} rows.", verb, done, all));
        };
    }
    [[nodiscard]] std::int64_t count_changes() const {
        return report_.count(tables::RowStatus::added) +
               report_.count(tables::RowStatus::corrected);
    }
    void write_result() const { tables::write_private_file(result_, report_.write_result()); }

    /// Throws unless the node may get the private values of the action.  Says who will read them.
    std::vector<std::string> check_readers(const jose::Signer& signer,
                                           const std::string& action) const {
        base::Json::Array call(1, base::Json::object({{"action", action}, {kReasonArgument, ""}}));
        return choose_readers(options_.common.node(), signer, options_.readers.choice(), call);
    }

    void note_readers_of_rows() const {
        const auto& fields = job_.columns().fields();
        if (count_changes() > 0)
            for (const auto& source : registers::read_reader_sources(fields.schema().document()))
                print_error("note: They are also for the organisation in " +
                            (source.argument.empty() ? source.member : source.argument) + '.');
        const auto keeps_readers = [](const tables::ImportRow& row) {
            return row.is_unsaved() && row.action.find(contract::kReadersArgument) != nullptr;
        };
        if (options_.settings.readers.empty() && std::ranges::any_of(job_.rows(), keeps_readers))
            print_error("note: A corrected value keeps its further readers, unless you pass "
                        "--readers.");
    }

    /// Says whether the reason is public, and asks for a required one.
    void settle_reason(const jose::Signer& signer, const tables::Import::ReasonUse& use) {
        const bool is_given = options_.settings.reason.has_value();
        if (!is_given && !use.field->is_required) return;
        if (use.field->is_private) check_readers(signer, use.action);
        print_error(
            fmt::format("note: {} {} a reason, which {}.", use.action, is_given ? "gets" : "needs",
                        use.field->is_private ? "stays private" : "becomes public permanently"));
        if (is_given || options_.dry_run) return;
        std::optional<std::string> answer;
        if (!options_.yes) {
            ::tcflush(STDIN_FILENO, TCIFLUSH);  // a yes that was typed ahead is no reason
            std::cerr << "Reason: ";
            answer = read_answer();
        }
        if (!answer) throw UsageError{"There is no reason, so nothing was saved. Pass --reason."};
        job_.set_reason(*answer);
    }

    void save(jose::Signer& signer) {
        const auto planned = count_changes();
        if (planned > 0 && !options_.yes) confirm_import(planned);
        write_result();  // fails before anything is sent, and replaces an outdated result
        try {
            send(signer);
        } catch (const std::exception&) {
            write_result();
            print_error(
                "note: The import is not complete. Run the same command again to continue.");
            throw;
        }
        write_result();
        if (count_changes() < planned && !options_.common.json)
            report_.print_rows(tables::RowStatus::faulty);
        say("Result: " + report_.describe_counts() + ". " + result_ + " lists each row.");
    }
    void send(jose::Signer& signer) {
        const auto begin = Timer::now();
        const auto say_time = [&](const char* state) {
            const std::chrono::duration<double> elapsed = Timer::now() - begin;
            if (count_changes() > 0)
                say(fmt::format("The rows are {} after {:.1f} s.", state, elapsed.count()));
        };
        if (count_changes() > 0) say("The rows are being sent.");
        job_.send(signer, make_progress("Sent"), [&] { say_time("in blocks"); });
        say_time("final");
    }

    const TableImportOptions& options_;
    const tables::ImportFile& file_;
    std::string result_;
    tables::Import job_;
    ImportReport report_{file_, job_};
};

}  // namespace

void add_import(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "import",
         .summary = "Submit an action for each row of a CSV, .xlsx or .ods file.",
         .details =
             "One row names the columns. The command checks all rows, shows a preview and asks "
             "once. It leaves out faulty rows, and then ends with exit status 1. If the file is "
             "ambiguous, it saves nothing, even with --yes, and names the option that decides. "
             "After an interruption or a correction of the file, run it again: it skips the rows "
             "that are already saved.",
         .example = "jotchain import students.csv --action register_student"});
    auto& options = command.make_options<TableImportOptions>();
    command.add_text("file", options.file, "CSV, .xlsx or .ods file").required();
    command
        .add_text("--action NAME", options.settings.action,
                  "action for each row, or a collection that declares its members")
        .required();
    command.add_flag(
        "--changes", options.settings.asks_before_replacing,
        "the rows only change records, as those of a bank do; a row without a record is faulty");
    command.add_list("--map COLUMN=FIELD", options.choices.maps,
                     "column whose name is not that of its field; COLUMN= ignores it. Repeat the "
                     "option for each column.");
    command.add_list("--join COLUMN+COLUMN=FIELD", options.choices.joins,
                     "columns whose cells are joined with a space, such as first and last name");
    command.add_list(
        "--find-by FIELD=COLUMN", options.choices.find_by,
        "the cells of this reference are values of a unique column, or with FIELD=key keys");
    command.add_text("--sheet NAME", options.choices.sheet, "sheet of a workbook, or its number");
    command.add_text("--encoding NAME", options.choices.encoding,
                     "encoding of a CSV file, such as Windows-1250");
    command.add_text("--date-order ORDER", options.choices.date_order,
                     "order of day, month and year: dmy, mdy or ymd");
    command.add_text("--decimal-mark MARK", options.choices.decimal_mark,
                     "mark before decimals: point or comma");
    command.add_list("--round FIELD", options.choices.rounded,
                     "round numbers that have more decimals than this field");
    command.add_list(
        "--empty-misfits FIELD", options.choices.emptied,
        "in this field, an error value or a word in place of a number or a date counts as empty");
    command.add_text("--time-zone ZONE", options.choices.time_zone,
                     "zone of the times that name none, such as Europe/Berlin, UTC or +01:00 "
                     "(default: that of the contract, if it names one)");
    command.add_text(
        "--header-row NUMBER", options.header_row,
        "row that names the columns, or none (default: the first that names the fields)");
    command.add_text(
        "--range CELLS", options.choices.range,
        "cells of the table, such as A3:D40; each row after the first is then a record");
    command.add_text("--omit-rows ROWS", options.choices.omitted_rows,
                     "rows that are no records, such as 2,8-10");
    command.add_text(
        "--keep-rows ROWS", options.choices.kept_rows,
        "rows that are right, although they look like totals, notes or damaged records");
    command.add_flag("--force", options.settings.force,
                     "also save the rows with doubts. --force=CODE answers only the doubt with the "
                     "code that the preview names.");
    command.add_text("--headings ROWS", options.choices.headings,
                     "rows whose texts become the column Heading of the records below them");
    command.add_text(
        "--correct-with NAME", options.settings.correction,
        "action for rows that exist with other values (default: update_X for register_X or add_X)");
    command.add_text("--result FILE", options.result,
                     "file for the receipts (default: NAME.result.csv for NAME.csv)");
    command.add_flag("--allow-revert", options.settings.allows_revert,
                     "let the file win against changes and deletions that it does not know");
    command.add_flag("--restore-erased", options.settings.restores_erased,
                     "also save rows that bring back erased values");
    command.add_flag("--add-unnumbered", options.settings.adds_unnumbered,
                     "also add rows without a running number to a collection that has records");
    command.add_list("--reason TEXT", options.reasons,
                     "why the records are corrected. If the contract requires a reason, the "
                     "command otherwise asks for it.");
    options.readers.add_to(command);
    command.add_flag("--dry-run", options.dry_run, "only show the preview");
    command.add_flag("--yes", options.yes, "do not ask");
    command.add_number("--wait SECONDS", options.settings.wait_seconds, {1, 1'000'000},
                       "maximum time to wait for a block, and for its finality");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] {
        if (!options.header_row.empty()) {
            options.choices.header_row = tables::parse_header_row(options.header_row);
            options.choices.lacks_header = options.choices.header_row == 0;
        }
        options.settings.readers = options.readers.choice().further;
        if (options.reasons.size() > 1) throw UsageError{"Pass --reason only once."};
        if (!options.reasons.empty()) options.settings.reason = options.reasons.front();
        const auto file = read_import_file(options);
        options.settings.action = file.columns().fields().action();
        auto result = choose_result_path(options, file.format());
        require_answers(file.questions());
        tables::ImportJournal journal{result + ".journal", !options.dry_run};
        // The rows are read while the key is derived from the passphrase.
        auto job = std::async(std::launch::async, [&] {
            return tables::Import{options.common.node(), options.settings, file,
                                  std::move(journal)};
        });
        const auto signer = open_wallet(options.common);
        ImportCommand{options, file, std::move(result), job.get()}.run(*signer);
    });
}

}  // namespace programs
