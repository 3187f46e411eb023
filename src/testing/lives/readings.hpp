// SPDX-License-Identifier: Apache-2.0
// What the product shows to its users, as plain texts.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "lives/product.hpp"
#include "lives/register.hpp"

namespace lives {

struct ShownSignOff {
    std::string signer;
    std::vector<std::string> uncovered;  // the names of the columns that are marked as not signed
};

/// By the name of their column.
using Texts = std::map<std::string, std::string>;

/// Returns an empty text if no value is shown, for whatever cause.
inline std::string find_text(const Texts& texts, const std::string& name) {
    return texts.contains(name) ? texts.at(name) : "";
}

struct Row {
    Texts texts;
    std::map<std::string, ShownSignOff> sign_offs;  // those that are shown as valid
    // Only a history has these two.  The fate of the reason has an empty name.
    std::string reason;
    Texts fates;
};

struct ShownTotal {
    std::string sum;
    bool is_marked = false;  // as incomplete
};

struct Table {
    std::string place;  // for messages, such as "the list"
    int day = 0;
    std::string owner = {};      // empty: all
    bool has_purchases = false;  // it has the records that name `owner` as their buyer instead
    std::map<std::string, Row> rows = {};
    std::map<std::string, ShownTotal> totals = {};
};

/// The versions of a record by their heights.
using History = std::map<std::int64_t, Row>;

/// What an auditor asks for.
struct Audit {
    int first_day = 0;
    int day = 0;
    std::string owner = {};
};

struct Statement {
    // As the verifier reports them.
    Table table;
    Table purchases;
    // All cells of two sheets of the workbook.
    std::string rows_sheet = {};
    std::string changes_sheet = {};
    std::int64_t withheld = 0;  // values
    /// The texts in each row of the first sheet, by the first one.
    std::map<std::string, std::multiset<std::string>> cells_by_key = {};
};

Table read_list(const Product& product, const Register& declared, int today);
/// Switches the view on, and reads it as a stranger.
Table read_published(const Product& product, const std::string& view);
/// Returns all cells of the CSV file of a view that is on.
std::vector<std::string> read_published_cells(const Product& product, const std::string& view);
Table read_export(const Product& product, int day, bool is_earlier,
                  const std::string& user = "founder");
/// Returns those of all keys that the model knows.
std::map<std::string, History> read_histories(const Product& product, const Model& model);
/// Throws if the statement does not verify.
Statement read_statement(const Product& product, const Audit& audit, bool is_earlier);

}  // namespace lives
