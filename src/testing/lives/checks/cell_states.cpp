// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/records.hpp"
#include "lives/checks/checks.hpp"
#include "sheets/sheet.hpp"
#include "tables/exports/export_selection.hpp"
#include "tables/exports/list_report.hpp"
#include "tables/record_comparison.hpp"

namespace lives {

namespace loose = base::loose;
using base::Json;

namespace {

/// What one reader may be told about a cell.
enum class CellState : std::uint8_t { value, empty, erased, withheld, unclear };

/// Compares what each way of reading says about one private column with the model.
class StateCheck {
  public:
    StateCheck(const World& world, Column column, const std::string& user)
        : model_{world.model},
          column_{std::move(column)},
          is_partial_{user == kPartialUser},
          node_{world.product.node().user(user).node} {
        for (const auto& record : model_.list_records(model_.today)) {
            states_[record.key] = expect_state(record);
            keys_ += "&key=" + record.key;
        }
    }

    void run() const {
        if (states_.empty()) return;
        check_flat_records();
        check_csv();
        check_rows_of_commands();
        if (is_partial_ && !may_read_anywhere()) return check_refusal();
        if (std::ranges::contains(states_ | std::views::values, CellState::unclear)) return;
        check_filter();
        if (column_.type == Type::string || column_.type == Type::text) check_search();
        check_pages();
        if (column_.is_number() || column_.type == Type::date) check_total();
        check_export();
        check_workbook();
        if (!is_partial_) check_earlier_versions();
    }

  private:
    [[nodiscard]] CellState expect_state(const Version& record) const {
        const auto cell = record.cell(column_.id);
        if (cell.is_unclear) return CellState::unclear;
        if (cell.is_gone()) return CellState::erased;
        if (!cell.secret || cell.is_skipped) return CellState::empty;
        const auto last = model_.histories.at(record.key).size() - 1;
        const auto reading =
            is_partial_ ? expect_reading(model_, record.key, last, column_) : Expected::accepted;
        // A value that has moved has the rights of its first column.
        if (reading == Expected::either || (is_partial_ && column_.id == "spare"))
            return CellState::unclear;
        if (reading == Expected::refused) return CellState::withheld;
        return cell.text.empty() ? CellState::empty : CellState::value;
    }

    [[nodiscard]] bool may_read_anywhere() const {
        return column_.opening != Opening::none || model_.declared.opens_whole_rows;
    }
    [[nodiscard]] std::int64_t count(CellState state) const {
        return std::ranges::count(states_ | std::views::values, state);
    }

    [[nodiscard]] std::vector<std::string> list_keys() const {
        const auto keys = states_ | std::views::keys;
        return {keys.begin(), keys.end()};
    }

    [[nodiscard]] std::string request_text(const std::string& target) const {
        auto response = node_.send("GET", target);
        if (response.status != 200)
            throw BrokenPromise{"a reading is refused", target + response.body};
        return std::move(response.body);
    }
    [[nodiscard]] Json request(const std::string& target) const {
        return base::parse_json(request_text(target)).value();
    }

    void require(bool holds, const std::string& place, const std::string& detail) const {
        if (holds) return;
        throw BrokenPromise{place + " has a wrong state" +
                                (is_partial_ ? " for a partial reader" : ""),
                            column_.name + ": " + detail};
    }

    /// `cause` is empty unless the place says that the value is missing.
    void compare(const std::string& place, const std::string& key, const std::string& cause) const {
        const auto state = states_.at(key);
        const char* expected = state == CellState::erased     ? "erased"
                               : state == CellState::withheld ? "withheld"
                                                              : "";
        require(state == CellState::unclear || cause == expected, place,
                fmt::format(R"({} is "{}", and not "{}")", key, cause, expected));
    }

    void check_flat_records() const {
        const auto page = request("/v1/tables/items?format=json" + keys_);
        for (const Json& flat : client::list_of(page, "records"))
            compare("a flat record", client::text_of(flat, "id"),
                    loose::text_or_empty(loose::member_or_null(flat, "_missing"), column_.name));
    }

    void check_csv() const {
        const auto sheet = sheets::read_sheet(request_text("/v1/tables/items?format=csv" + keys_));
        const auto header = sheet.value().rows[0].to_texts();
        const auto find = [&](std::size_t row, const std::string& name) {
            const auto column = std::ranges::find(header, name) - header.begin();
            return std::string{sheet->rows[row][static_cast<std::size_t>(column)].shown};
        };
        for (std::size_t row = 1; row < sheet->rows.size(); ++row) {
            const auto text = find(row, column_.name);
            compare("the CSV file of the API", find(row, "id"),
                    text.starts_with('#') ? text.substr(1) : "");
        }
    }

    /// The newest version in the history must agree with the list.
    void check_rows_of_commands() const {
        const auto name = [](std::optional<registers::Cause> cause) {
            return cause ? std::string{registers::name_cause(*cause)} : "";
        };
        const auto table = client::request_table(node_, "items");
        client::RecordReader reader{node_, client::request_collection(node_, "items")};
        reader.read({.keys = list_keys()}, [&](const client::ListedRecord& record) {
            compare("a row of a command", record.key, name(record.cells.find_cause(column_.name)));
        });
        for (const auto& key : states_ | std::views::keys) {
            std::optional<registers::Row> newest;
            reader.read_history(key, [&](const Json& version) {
                if (!newest)
                    newest.emplace(table->lineage.join(client::member_of(version, "value")));
            });
            compare("the history of a command", key, name(newest.value().find_cause(column_.name)));
        }
    }

    /// A right can leave further records out.
    void check_export() const {
        tables::ExportSelection selection;
        selection.collection = "items";
        selection.where = {column_.name + " is empty"};
        const auto height = client::number_of(request("/v1/collections"), "height");
        const auto sheet = tables::read_export_table(node_, selection, height).to_sheet({"id"});
        for (std::size_t row = 1; row < sheet.rows.size(); ++row) {
            const auto key = tables::write_cell(sheet.rows.read(row).array()->front());
            require(states_.at(key) == CellState::empty, "an export", key + " is found as empty");
        }
        require(is_partial_ || std::cmp_equal(sheet.rows.size() - 1, count(CellState::empty)),
                "an export", "it finds too few empty cells");
    }

    /// The last row of the totals counts the records whose group is unknown.
    void check_workbook() const {
        if (count(CellState::value) == 0) return;
        const auto keys = list_keys();
        const auto list = Json::object({{"collection", "items"},
                                        {"group", column_.name},
                                        {"key", Json::Array(keys.begin(), keys.end())}});
        const auto totals = tables::read_list_report(node_, list, {}).totals.value();
        const auto header = totals.header();
        const auto all = totals.rows.read(totals.rows.size() - 1);
        for (const auto& [heading, state] : {std::pair{"Records (missing)", CellState::erased},
                                             {"Records (not readable)", CellState::withheld}}) {
            const auto place = std::ranges::find(header, heading);
            const auto shown = place == header.end()
                                   ? Json{0}
                                   : *(all.array()->begin() + (place - header.begin()));
            require(shown == Json{count(state)}, "a workbook",
                    fmt::format("{} is {}", heading, base::write_json(shown)));
        }
    }

    void check_refusal() const {
        for (const auto& query : {"empty." + column_.name + "=true", "sort=" + column_.name})
            require(node_.send("GET", "/v1/private/items?" + query).status == 403, "a condition",
                    query + " is answered");
    }

    /// A digest tells that a withheld cell is not empty.
    void check_filter() const {
        const auto page =
            request(fmt::format("/v1/private/items?empty.{}=true{}", column_.name, keys_));
        for (const Json& row : client::list_of(page, "records"))
            require(states_.at(client::text_of(row, "key")) == CellState::empty, "a filter",
                    client::text_of(row, "key") + " is found as empty");
        require(client::number_of(page, "total") == count(CellState::empty) &&
                    loose::number_or(page, "undecided", 0) == count(CellState::erased) &&
                    loose::number_or(page, "undecided_erased", 0) == count(CellState::erased),
                "a filter", "it finds too few empty cells, or miscounts the undecided ones");
    }

    /// Each record is searched for its own text.
    void check_search() const {
        for (const auto& record : model_.list_records(model_.today)) {
            const auto state = states_.at(record.key);
            if (state != CellState::value && state != CellState::withheld) continue;
            const auto text = record.cell(column_.id).text;
            const auto page = request(fmt::format("/v1/private/items?key={}&q={}", record.key,
                                                  base::percent_encode(text)));
            require(text.empty() ||
                        client::number_of(page, "total") + loose::number_or(page, "undecided", 0) ==
                            1,
                    "a search", fmt::format("it misses {} without a word", record.key));
        }
    }

    void check_pages() const {
        std::multiset<std::string> seen;
        const auto target = "/v1/private/items?limit=2&sort=" + column_.name + keys_;
        for (auto page = request(target);;
             page = request(target +
                            "&after=" + base::percent_encode(client::text_of(page, "next")))) {
            for (const Json& row : client::list_of(page, "records"))
                seen.insert(client::text_of(row, "key"));
            if (page.find("next") == nullptr) break;
        }
        require(std::ranges::equal(seen, states_ | std::views::keys), "the pages",
                fmt::format("they have {}", fmt::join(seen, " ")));
    }

    void check_total() const {
        const auto totals = request("/v1/totals/items/private?of=" + column_.name + keys_);
        const Json& total = loose::part_or_null(totals, {"members", column_.name});
        require(loose::number_or(total, "missing", 0) == count(CellState::erased) &&
                    client::number_of(total, "lacking") == count(CellState::withheld),
                "a total", base::write_json(total));
    }

    [[nodiscard]] bool says_erased(const Json& item) const {
        return std::ranges::any_of(loose::members_or_none(item, "missing"), [&](const auto& one) {
            return one.value == Json{"erased"} &&
                   (one.name == column_.name ||
                    std::ranges::contains(column_.former_names, one.name));
        });
    }

    void check_earlier_versions() const {
        for (const auto& key : states_ | std::views::keys) {
            const auto history = request("/v1/history/items/" + key + "?emptied=true&limit=100");
            for (const auto& version : model_.histories.at(key)) {
                const auto cell = version.cell(column_.id);
                if (!version.exists || cell.is_unclear) continue;
                const auto& items = client::list_of(history, "versions");
                const auto item = std::ranges::find_if(items, [&](const Json& one) {
                    return client::number_of(one, "height") <= version.height;
                });
                require(item != items.end() && says_erased(*item) == cell.is_gone(), "the history",
                        fmt::format("{} in block {}", key, version.height));
            }
        }
        if (model_.today == 0) return;
        const auto page =
            request("/v1/records/items?emptied=true&at=" + write_day(model_.today - 1));
        for (const auto& record : model_.list_records(model_.today - 1)) {
            const auto& rows = client::list_of(page, "records");
            const auto row = std::ranges::find(
                rows, record.key, [](const Json& one) { return client::text_of(one, "key"); });
            const auto cell = record.cell(column_.id);
            require(row != rows.end() && (cell.is_unclear || says_erased(*row) == cell.is_gone()),
                    "an earlier day", record.key);
        }
    }

    const Model& model_;
    Column column_;
    bool is_partial_;
    const client::Node& node_;
    std::map<std::string, CellState> states_;  // by key
    std::string keys_;  // as parameters; with them, a right leaves out no record
};

/// The filter has the name of a person, and may keep it while the user can read that somewhere.
void check_saved_filter(const World& world) {
    const auto& model = world.model;
    if (!model.saved_secret) return;
    const auto& text = model.secrets.at(*model.saved_secret).text;
    for (const auto& [key, versions] : model.histories)
        for (std::size_t index = 0; index < versions.size(); ++index)
            if (versions[index].cell("person").text == text &&
                expect_reading(model, key, index, model.declared.column("person")) !=
                    Expected::refused)
                return;
    if (world.product.node()
            .user(kPartialUser)
            .node.send("GET", "/v1/own-views")
            .body.contains(text))
        throw BrokenPromise{"a saved filter keeps a value that its user may not read", text};
}

}  // namespace

void check_cell_states(const World& world) {
    const auto& declared = world.model.declared;
    auto columns = declared.list_columns();
    std::erase_if(columns, [](const Column& one) { return !one.is_private; });
    if (columns.empty()) return;
    // Each step checks one column.  Every other step prefers one with a cell that was taken away.
    const auto turn = world.story.size();
    auto cleared = columns;
    std::erase_if(cleared,
                  [&](const Column& one) { return !world.model.cleared.contains(one.id); });
    if (turn % 2 == 0 && !cleared.empty()) columns = cleared;
    const auto& column = columns.at(turn / 2 % columns.size());
    StateCheck{world, column, "founder"}.run();
    if (!declared.has_read_rights) return;
    StateCheck{world, column, kPartialUser}.run();
    check_saved_filter(world);
}

}  // namespace lives
