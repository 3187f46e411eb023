// SPDX-License-Identifier: Apache-2.0
// The access of each kind of function to each kind of collection.
#include "contract/moves_fixture.hpp"
#include "contract_parts.hpp"
#include "functions.hpp"

namespace vectors {

namespace {

using enum contract::Port;

/// The addresses in the program of `accessor` at which it uses a port.
constexpr std::int64_t kGet = 24;
constexpr std::int64_t kHas = 30;
constexpr std::int64_t kDelete = 36;
constexpr std::int64_t kPut = 42;
constexpr std::int64_t kEnd = 45;

/// Returns a function that jumps to the address `at`, and uses the record `k` of the collection
/// `in` there.
Json accessor(const char* name, std::int64_t version = 1) {
    const contract::Moves moves{{ARGS, X},  {"in", FIELD}, {R, PTR},   {"at", FIELD}, {R, INT},
                                {PTR, X},   {"k", Y},      {R, JMP},   {"k", GET},    {kEnd, JMP},
                                {"k", HAS}, {kEnd, JMP},   {"k", DEL}, {kEnd, JMP},   {"k", PUT}};
    auto function = function_of(name, contract::make_function(moves).image);
    function.set("collections", json(R"(["books","loans","notes"])"));
    function.set("params", json(R"({"additionalProperties":false,"type":"object","properties":)"
                                R"({"at":{"type":"integer"},"in":{"type":"string"}}})"));
    return with_member(function, "version", version);
}

Json use(const char* function, const char* collection, std::int64_t address) {
    return Json::object({{"action", function}, {"at", address}, {"in", collection}});
}

enum class Access { none, read, write };

/// Returns calls of all four ports.  Each trap needs a transaction of its own.
std::vector<Sent> use_all(const char* function, const char* collection, Access access) {
    std::vector<Sent> block;
    Sent allowed{"founder", {}};
    for (const auto address : {kGet, kHas, kDelete, kPut}) {
        const auto action = use(function, collection, address);
        if (access == Access::write || (access == Access::read && address <= kHas))
            allowed.actions.push_back(action);
        else
            block.push_back({"founder", {action}, "trap"});
    }
    if (!allowed.actions.empty()) block.push_back(allowed);
    return block;
}

}  // namespace

void add_collection_access(VectorFiles& out) {
    // `library` comes last, because nobody else could register a function for `loans` afterwards.
    Network net{{}, kStart, {}, 2};
    net.mine({net.tx("founder", {register_function(accessor("single"))}),
              net.tx("founder", install_contract("other", 1, {accessor("foreign")})),
              net.tx("founder", install_contract("library", 1, {accessor("own")},
                                                 R"({"books":{"shared":true},"loans":{}})"))});
    const BlockCases cases{out, "access", net};
    struct Row {
        const char* function;
        const char* collection;
        Access access;
    };
    using enum Access;
    for (const auto& [function, collection, access] : std::vector<Row>{{"own", "notes", read},
                                                                       {"own", "books", write},
                                                                       {"own", "loans", write},
                                                                       {"foreign", "books", read},
                                                                       {"foreign", "loans", none},
                                                                       {"single", "notes", write},
                                                                       {"single", "books", read},
                                                                       {"single", "loans", none}})
        cases.accept(std::string{function} + " function and " + collection,
                     use_all(function, collection, access));

    const auto call = [](const char* collection, std::int64_t address, const char* result) {
        return Sent{"founder", {use("single", collection, address)}, result};
    };
    const auto reversed = install_contract("library", 2, {idle_function("own", 2)},
                                           R"({"books":{},"loans":{"shared":true},"notes":{}})");
    cases
        .accept("it does not change in the block of a new version",
                {{"founder", reversed},
                 {"founder", {register_function(idle_function("reader", 1, {"loans"}))}},
                 call("books", kGet, ""),
                 call("loans", kGet, "trap"),
                 call("notes", kPut, "")})
        .accept(
            "it changes in the next block",
            {call("books", kGet, "trap"), call("loans", kGet, ""), call("notes", kPut, "trap")});
    cases.then({{"founder", {action_of("contract.retire", R"({"name":"library"})")}}})
        .accept(
            "a retired contract keeps its collections",
            {call("books", kGet, ""), call("books", kPut, "trap"), call("loans", kGet, "trap")});
}

}  // namespace vectors
