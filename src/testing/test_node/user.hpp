// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "design/edit.hpp"
#include "jose/jws.hpp"
#include "statement_files/maker.hpp"
#include "tables/import.hpp"
#include "tables/import_choices.hpp"
#include "tables/import_journal.hpp"
#include "tables/import_row.hpp"

namespace test_node {

/// A wallet, and the node with its rights.  Each function runs a whole task with the default
/// choices, and throws as that task does.  For other choices, give `node` to the task yourself.
struct User {
    client::Node node;
    jose::Signer& key;

    [[nodiscard]] std::string wallet() const;

    /// `actions` is a list in JSON.  Returns the transaction when it is final.
    base::Json submit(std::string_view actions, const std::string& force = {}) const;
    /// Checks the rows of a CSV file or a workbook, and saves those that are new or corrected.
    std::vector<tables::ImportRow> import_table(const std::string& collection,
                                                std::string_view file,
                                                tables::ImportJournal journal = {},
                                                const tables::ImportChoices& choices = {},
                                                tables::ImportSettings settings = {}) const;
    /// Returns a CSV file.  By default, it has all columns that the user may read.
    [[nodiscard]] std::string export_table(const std::string& collection,
                                           const std::vector<std::string>& columns = {}) const;
    /// Registers a contract or its next version, and takes the roles that open its private values.
    void register_source(const std::string& text, const std::string& force = {}) const;
    /// Edits the registered source as the designer does, and registers the result.
    void change_register(const std::string& contract, const std::vector<design::Edit>& edits,
                         const std::string& force = {}) const;
    /// Writes the statement to this file.
    statement_files::MadeStatement make_statement(statement_files::Order order,
                                                  const std::string& path) const;
};

}  // namespace test_node
