// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "registers/library_types.hpp"
#include "registers/parser/parser.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ContractTypesOptions {
    cli::CommonOptions common;
    std::string contract;
    bool typescript = false;
    bool python = false;
};

std::string write_types_of_file(const std::string& file, registers::TypeLanguage language) {
    const auto source = compile_file(file);
    if (source.contract.collections.is_null())
        print_error(
            "note: The source does not begin with `contract NAME`, so only its actions have "
            "types.");
    std::map<std::string, Json> actions;
    for (const auto& action : source.contract.actions) actions[action.name] = action.params;
    return registers::write_library_types(language, *registers::parse_register(source.contract),
                                          actions);
}

std::string write_registered_types(const ContractTypesOptions& options,
                                   registers::TypeLanguage language) {
    const auto& node = options.common.node();
    const auto contract = node.find("/v1/contracts/" + base::percent_encode(options.contract));
    if (!contract)
        throw RefusedError{"There is no file and no contract called " + options.contract +
                           ". `jotchain contract list` shows the contracts."};
    const auto parsed = registers::parse_register(*contract);
    std::map<std::string, Json> actions;
    for (const auto& name : parsed->functions)
        actions[name] = member_of(node.get("/v1/functions/" + name + "?source=false"), "params");
    return registers::write_library_types(language, *parsed, actions);
}

void print_contract_types(const ContractTypesOptions& options) {
    if (options.typescript == options.python)
        throw UsageError{"Use either --typescript or --python."};
    const auto language =
        options.python ? registers::TypeLanguage::python : registers::TypeLanguage::typescript;
    std::error_code ignored;
    const bool is_file = !contract::is_name(options.contract) ||
                         std::filesystem::is_regular_file(options.contract, ignored);
    auto text = is_file ? write_types_of_file(options.contract, language)
                        : write_registered_types(options, language);
    text.pop_back();  // `print` ends the line
    print(text);
}

}  // namespace

void add_contract_types(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract types",
         .summary = "Print the types of a contract's records and actions for the libraries.",
         .details = "`Records` has the type of each collection, and `Action` is any action.",
         .example = "jotchain contract types library.jot --typescript"});
    auto& options = command.make_options<ContractTypesOptions>();
    command.add_text("contract", options.contract, "source file, or name of a registered contract")
        .required();
    command.add_flag("--typescript", options.typescript, "print a module for TypeScript");
    command.add_flag("--python", options.python, "print a module for Python 3.11");
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { print_contract_types(options); });
}

}  // namespace programs
