// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "contract/contract.hpp"
#include "programs/jotchain/cli/command_line.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

/// `@` is replaced by the name of the contract.
constexpr const char* kTemplate = R"(// Describe the purpose of this contract here.
contract @ version 1;

type Item {
    id: string(1..32);
    text: string(1..200);
}
type OwnedItem = Item with { owner: string; }

collection @_items: OwnedItem;

// Every wallet can write items.  Only the owner of an item can change it.
action @(item: Item) {
    if (exists(@_items[item.id])) {
        require(@_items[item.id].owner == caller, "this item belongs to another wallet");
    }
    @_items[item.id] = item with { owner: caller };
    emit("Wrote item", item);
}

test "only the owner can change an item" {
    @({ id: "1", text: "hello" }) by "alice";
    expect event "Wrote item", { id: "1", text: "hello" };
    expect @_items["1"].owner == wallet("alice");
    @({ id: "1", text: "mine" }) by "bob" fails "this item belongs to another wallet";
    @({ id: "1", text: "hello again" }) by "alice";
    expect @_items["1"].text == "hello again";
}
)";

void create_contract(const std::string& name) {
    if (!contract::is_name(name))
        throw UsageError{name +
                         " cannot be the name of a contract. Use lowercase letters, digits and "
                         "underscores, and begin with a letter."};
    const std::string file = name + ".jot";
    if (std::filesystem::exists(file))
        throw RefusedError{file + " already exists. Choose another name."};
    std::string text = kTemplate;
    for (auto at = text.find('@'); at != std::string::npos; at = text.find('@', at))
        text.replace(at, 1, name);
    write_text(file, text);
    print("Created " + file + ". Run its test with: jotchain contract test " + file);
}

}  // namespace

void add_contract_new(CommandLine& line) {
    auto& command = line.add({.name = "contract new",
                              .summary = "Create a contract from a template.",
                              .example = "jotchain contract new library"});
    auto& name = command.make_options<std::string>();
    command.add_text("name", name, "name of the contract; its file is NAME.jot").required();
    command.set_action([&name] { create_contract(name); });
}

}  // namespace programs
