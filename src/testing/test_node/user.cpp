// SPDX-License-Identifier: Apache-2.0
#include "test_node/user.hpp"

#include <utility>

#include "archive/bytes.hpp"
#include "client/client.hpp"
#include "client/contracts/contract_registration.hpp"
#include "client/errors.hpp"
#include "client/sealing.hpp"
#include "client/transactions.hpp"
#include "csv/table.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "os/whole_file.hpp"
#include "tables/exports/export_selection.hpp"
#include "tables/import.hpp"

namespace test_node {

using base::Json;

namespace {

Json submit_until_final(const User& user, Json::Array actions, const std::string& force = {}) {
    const auto id = client::text_of(
        client::submit_transaction(user.key, user.node, std::move(actions), {force}), "id");
    constexpr auto kSeconds = client::kBlockWaitSeconds;
    return client::wait_until_final(user.node, client::wait_for_block(user.node, id, kSeconds),
                                    kSeconds);
}

}  // namespace

std::string User::wallet() const { return base::text(key.key().id()); }

Json User::submit(std::string_view actions, const std::string& force) const {
    const auto list = base::parse_json(actions).value_or(Json{});
    if (list.array() == nullptr) throw client::UsageError{"The actions must be a list in JSON."};
    return submit_until_final(*this, *list.array(), force);
}

std::vector<tables::ImportRow> User::import_table(const std::string& collection,
                                                  std::string_view file,
                                                  tables::ImportJournal journal,
                                                  const tables::ImportChoices& choices,
                                                  tables::ImportSettings settings) const {
    const auto fields = tables::request_import_fields(node, collection);
    const tables::ImportFile table{file, fields, choices, node.clock()};
    settings.action = fields.action();
    settings.prints_warning = false;
    tables::Import task{node, std::move(settings), table, std::move(journal)};
    task.check(key, {});
    task.send(key, {});
    auto rows = task.rows();
    for (auto& row : rows) row.parents.clear();  // they point into the task
    return rows;
}

std::string User::export_table(const std::string& collection,
                               const std::vector<std::string>& columns) const {
    const auto height =
        client::number_of(client::member_of(node.get("/v1/chain"), "head"), "height");
    tables::ExportSelection selection;
    selection.collection = collection;
    const auto table = tables::read_export_table(node, selection, height);
    return table.to_sheet(table.choose_columns(columns)).write_csv(',', csv::Formulas::escaped);
}

void User::register_source(const std::string& text, const std::string& force) const {
    constexpr const char* kFile = "register.jot";
    auto compiled = lang::compile(text, client::request_generation(node));
    if (!compiled)
        throw client::RefusedError{lang::format_diagnostic(compiled.error().front(), text, kFile)};
    const client::Source source{kFile, text, std::move(*compiled)};
    const client::ComparedContract compared{node, source};
    if (const auto& obstacles = compared.difference.obstacles; !obstacles.empty())
        throw client::RefusedError{obstacles.front().text};
    auto actions = client::upload_contract(node, key, source, compared);
    // Only a manager can give roles to staff.
    if (node.get("/v1/wallets/" + wallet()).find("organisation") == nullptr)
        actions.push_back(
            client::give_roles_action(wallet(), client::find_reader_roles(source.contract.file)));
    submit_until_final(*this, std::move(actions), force);
}

void User::change_register(const std::string& contract, const std::vector<design::Edit>& edits,
                           const std::string& force) const {
    register_source(design::edit_source(
                        client::text_of(node.get("/v1/contracts/" + contract), "source"), edits),
                    force);
}

statement_files::MadeStatement User::make_statement(statement_files::Order order,
                                                    const std::string& path) const {
    order.signer = &key;
    statement_files::NodeSource source{node, wallet()};
    archive::Memory output;
    archive::Memory draft;
    auto made = statement_files::make_statement(source, order, output, draft);
    os::write_file(path, output.take(), 0600);
    return made;
}

}  // namespace test_node
