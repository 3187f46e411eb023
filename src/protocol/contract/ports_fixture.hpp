// SPDX-License-Identifier: Apache-2.0
// For tests: what each port does, and when it traps.  The test vectors contain the same cases.
#pragma once
#include <string>
#include <vector>

#include "contract/format_ports_fixture.hpp"
#include "contract/moves_fixture.hpp"
#include "contract/trail_ports_fixture.hpp"

namespace contract {

inline const Json kObject = Json::object({{"b", 1}});
inline const Json kList{Json::Array{1, Json{}, Json::Array{Json{"x"}}}};
inline const std::string kLongestKey(128, 'k');
inline const std::string kLongestMessage(256, 'm');

inline Moves put_at(const char* collection, const Json& key) {
    return {{collection, X}, {key, Y}, {"v", PUT}};
}

inline Moves put_json(const char* text) {
    return {{"notes", X}, {"k", Y}, {*base::parse_json(text), PUT}};
}

/// `caller` is the id of the calling wallet.
inline PortCases context_port_cases(const std::string& caller) {
    return {
        {"the arguments", {{"t", X}, {ARGS, EMIT}}, R"({"action":"f","id":"S1"})"},
        {"the caller", {{"t", X}, {CALLER, EMIT}}, '"' + caller + '"'},
        {"the height", Moves{{HEIGHT, MKINT}} + kEmitResult, "12"},
        {"the time", Moves{{TIME, MKINT}} + kEmitResult, "1700000000"},
        {"a role that the caller has", Moves{{"registrar", ROLE}} + kEmitNumber, "1"},
        {"a role that the caller does not have", Moves{{"admin", ROLE}} + kEmitNumber, "0"},
        {"the organisation of the caller", Moves{{ORGANISATION, TEXT}} + kEmitResult,
         R"("\"alpha\"")"},
        {"a registered wallet", Moves{{Json{kRegisteredWallet}, WALLET}} + kEmitNumber, "1"},
        {"a revoked wallet", Moves{{Json{kRevokedWallet}, WALLET}} + kEmitNumber, "0"},
        {"an unregistered wallet", Moves{{Json{std::string(43, 'N')}, WALLET}} + kEmitNumber, "0"},
        {"a wallet id of the wrong length", Moves{{"bob", WALLET}} + kEmitNumber, "0"},
        {"a register is read", Moves{{5, X}, {X, Y}, {Y, MKINT}} + kEmitResult, "5"},
        {"the stack returns the last word first",
         Moves{{1, STK}, {2, STK}, {STK, MKINT}} + kEmitResult, "2"},
        {"a cell through MEM", Moves{{2, PTR}, {MEM, MKINT}} + kEmitResult, "0"},
        {"PTR is read", Moves{{2, PTR}, {PTR, MKINT}} + kEmitResult, "2"},
        {"a jump to -1 ends the call", Moves{{-1, JMP}} + kEmitResult, "-"},
        {"a refusal with a reason", {{"no, Zoë", FAIL}}, "refused: no, Zoë"},
    };
}

inline PortCases number_port_cases() {
    return {
        {"a product", binary(-6, 7, MUL) + kEmitNumber, "-42"},
        {"a sum", binary(kMax - 1, 1, ADD) + Moves{{R, X}, {kMax, EQ}} + kEmitNumber, "1"},
        {"a difference", binary(-7, -2, SUB) + kEmitNumber, "-5"},
        {"equal numbers", binary(kMin, kMin, EQ) + kEmitNumber, "1"},
        {"different numbers", binary(kMin, kMax, EQ) + kEmitNumber, "0"},
        {"bitwise AND", binary(-6, 13, AND) + kEmitNumber, "8"},
        {"bitwise OR", binary(-6, 13, OR) + kEmitNumber, "-1"},
        {"bitwise XOR", binary(-6, 13, XOR) + kEmitNumber, "-9"},
        {"shift left", binary(-3, 2, SHL) + kEmitNumber, "-12"},
        {"shift left by 63 bits", Moves{{1, X}, {63, SHL}, {R, X}, {kMin, EQ}} + kEmitNumber, "1"},
        {"shift left drops the highest bits", Moves{{kMin + 5, X}, {1, SHL}} + kEmitNumber, "10"},
        {"shift right fills with zeros", binary(-1, 63, SHR) + kEmitNumber, "1"},
        {"shift by 0 bits", binary(-7, 0, SHR) + kEmitNumber, "-7"},
        {"a quotient is rounded towards zero", binary(-7, 2, DIV) + kEmitNumber, "-3"},
        {"a remainder", binary(-7, 2, MOD) + kEmitNumber, "-1"},
        {"the smallest number is less than the largest", binary(kMin, kMax, LT) + kEmitNumber, "1"},
        {"the largest number is not less than the smallest", binary(kMax, kMin, LT) + kEmitNumber,
         "0"},
        {"equal numbers are not less", binary(kMin, kMin, LT) + kEmitNumber, "0"},
        {"the smallest number is less than the next", binary(kMin, kMin + 1, LT) + kEmitNumber,
         "1"},
    };
}

inline PortCases value_port_cases() {
    return {
        {"a member", Moves{{ARGS, X}, {"id", FIELD}} + kEmitResult, R"("S1")"},
        {"a missing member", Moves{{ARGS, X}, {"no", FIELD}} + kEmitNumber, "0"},
        {"a new object", Moves{{"t", X}, {NEW, EMIT}}, "{}"},
        {"a member is added", Moves{{kObject, X}, {"a", Y}, {"v", SET}} + kEmitResult,
         R"({"a":"v","b":1})"},
        {"a member is replaced", Moves{{kObject, X}, {"b", Y}, {"v", SET}} + kEmitResult,
         R"({"b":"v"})"},
        {"setting a member does not change the original object",
         Moves{{kObject, X}, {"b", Y}, {"v", SET}, {"t", X}, {1, EMIT}}, R"({"b":1})"},
        {"a member is removed", Moves{{ARGS, X}, {"id", UNSET}} + kEmitResult, R"({"action":"f"})"},
        {"a missing member is removed", Moves{{kObject, X}, {"ë", UNSET}} + kEmitResult,
         R"({"b":1})"},
        {"removing a member does not change the original object",
         Moves{{kObject, X}, {"b", UNSET}, {"t", X}, {1, EMIT}}, R"({"b":1})"},
        {"equal values", Moves{{kObject, X}, {kObject, SAME}} + kEmitNumber, "1"},
        {"different values", Moves{{kObject, X}, {"b", SAME}} + kEmitNumber, "0"},
        {"two strings are concatenated", Moves{{"Zoë ", X}, {"学生", CAT}} + kEmitResult,
         R"("Zoë 学生")"},
        {"a JSON integer becomes a number", Moves{{Json{-5}, INT}} + kEmitNumber, "-5"},
        {"the largest JSON integer", Moves{{base::kJsonIntegerMax, MKINT}} + kEmitResult,
         "9007199254740991"},
        {"the first item", Moves{{kList, X}, {0, ITEM}} + kEmitResult, "1"},
        {"the last item", Moves{{kList, X}, {2, ITEM}} + kEmitResult, R"(["x"])"},
        {"no item after the last", Moves{{kList, X}, {3, ITEM}} + kEmitNumber, "0"},
        {"no item before the first", Moves{{kList, X}, {-1, ITEM}} + kEmitNumber, "0"},
        {"no item at the smallest word", Moves{{kList, X}, {kMin, ITEM}} + kEmitNumber, "0"},
        {"the length of an array", Moves{{kList, LEN}} + kEmitNumber, "3"},
        {"the length of an object", Moves{{kObject, LEN}} + kEmitNumber, "1"},
        {"the length of a string in code points", Moves{{"aë学😀", LEN}} + kEmitNumber, "4"},
        {"a new array", Moves{{"t", X}, {LIST, EMIT}}, "[]"},
        {"an item is appended", Moves{{kList, X}, {kObject, PUSH}} + kEmitResult,
         R"([1,null,["x"],{"b":1}])"},
        {"appending does not change the original array",
         Moves{{kList, X}, {"v", PUSH}, {"t", X}, {kList, EMIT}}, R"([1,null,["x"]])"},
        {"the JSON of an object", Moves{{kObject, TEXT}} + kEmitResult, R"("{\"b\":1}")"},
        {"the JSON of a string", Moves{{"a\n", TEXT}} + kEmitResult, R"("\"a\\n\"")"},
        {"SHA-256 of an empty string", Moves{{"", SHA256}} + kEmitResult,
         R"("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855")"},
        {"SHA-256 of abc", Moves{{"abc", SHA256}} + kEmitResult,
         R"("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad")"},
        {"true becomes 1", Moves{{Json{true}, BOOL}} + kEmitNumber, "1"},
        {"false becomes 0", Moves{{Json{false}, BOOL}} + kEmitNumber, "0"},
        {"a positive number becomes true", Moves{{kMax, MKBOOL}} + kEmitResult, "true"},
        {"zero becomes false", Moves{{0, MKBOOL}} + kEmitResult, "false"},
        {"a negative number becomes false", Moves{{kMin, MKBOOL}} + kEmitResult, "false"},
        {"a part of a string", slice("aë学😀b", 1, 3) + kEmitResult, R"("ë学😀")"},
        {"the whole string", slice("aë学", 0, 3) + kEmitResult, R"("aë学")"},
        {"an empty part at the end", slice("aë学", 3, 0) + kEmitResult, R"("")"},
    };
}

inline PortCases record_port_cases() {
    return {
        {"a record", Moves{{"things", X}, {"a", GET}} + kEmitResult, R"({"n":7,"name":"学生"})"},
        {"a missing record", Moves{{"things", X}, {"b", GET}} + kEmitNumber, "0"},
        {"a record exists", Moves{{"things", X}, {"a", HAS}} + kEmitNumber, "1"},
        {"a record does not exist", Moves{{"notes", X}, {"a", HAS}} + kEmitNumber, "0"},
        {"a stored record is read",
         Moves{{"notes", X}, {"k", Y}, {"v", PUT}, {"k", GET}} + kEmitResult, R"("v")"},
        {"a stored record exists",
         Moves{{"notes", X}, {"k", Y}, {"v", PUT}, {"k", HAS}} + kEmitNumber, "1"},
        {"a record with two digests", put_json(R"([{"...":"a\"b"},{"...":"a\"c"}])"), "-"},
        {"a digest in two records",
         put_json(R"([{"...":"a"}])") + Moves{{"j", Y}, {"k", GET}, {R, PUT}}, "-"},
        {"objects with more members are not digests",
         put_json(R"([{"...":"a"},{"...":"a","b":1},{"!":1,"...":"a"}])"), "-"},
        {"numbers are not digests", put_json(R"([{"...":1},{"...":1}])"), "-"},
        {"JSON in a string is not a digest", put_json(R"([{"...":"a"},"{\"...\":\"a\"}"])"), "-"},
        {"a deleted record does not exist",
         Moves{{"things", X}, {"a", DEL}, {"a", HAS}} + kEmitNumber, "0"},
        {"deleting an existing record returns 1", Moves{{"things", X}, {"a", DEL}} + kEmitNumber,
         "1"},
        {"deleting a missing record returns 0", Moves{{"things", X}, {"b", DEL}} + kEmitNumber,
         "0"},
    };
}

inline PortCases context_port_traps() {
    return {
        {"writing an unknown port",
         {{1, static_cast<Port>(-15)}},
         "this port does not exist (-15)"},
        {"reading an unknown port",
         {{static_cast<Port>(-99), X}},
         "this port does not exist (-99)"},
        {"the terminal port of classic programs", {{72, static_cast<Port>(-1)}}, "does not exist"},
        {"writing a read-only port", {{1, ARGS}}, "this port cannot be written (ARGS, -8)"},
        {"an invalid handle", {{99, EMIT}}, "does not exist"},
        {"handle 0", {{"t", X}, {0, EMIT}}, "does not exist"},
        {"a negative handle", {{"t", X}, {kMin, EMIT}}, "does not exist"},
        {"an event without a text", {{"t", EMIT}}, "does not exist"},
        {"a role that is a number", {{Json{1}, ROLE}}, "not a string"},
        {"a wallet id that is a number", {{Json{1}, WALLET}}, "not a string"},
        {"an event whose text is a number", {{Json{1}, X}, {"d", EMIT}}, "not a string"},
        {"a reason that is too long",
         {{Json{kLongestMessage + "m"}, FAIL}},
         "longer than 256 bytes"},
        {"a reason that is not a string", {{Json{1}, FAIL}}, "not a string"},
        {"reading the empty stack", {{STK, X}}, "the stack is empty"},
        {"memory before the first cell", {{-1, PTR}, {MEM, X}}, "outside memory"},
        {"memory after the last cell", {{kMax, PTR}, {MEM, X}}, "outside memory"},
        {"writing code through MEM", {{0, PTR}, {1, MEM}}, "outside writable memory"},
        {"a jump outside memory", {{kMax, JMP}}, "outside memory"},
    };
}

inline PortCases number_port_traps() {
    return {
        {"a sum above 64 bits", binary(kMax, 1, ADD),
         "the result does not fit into 64 bits (ADD, -35)"},
        {"a sum below 64 bits", binary(kMin, -1, ADD), "does not fit"},
        {"a difference above 64 bits", binary(0, kMin, SUB), "does not fit"},
        {"a product above 64 bits", binary(kMax, 2, MUL), "does not fit"},
        {"the smallest number times -1", binary(kMin, -1, MUL), "does not fit"},
        {"shift left by 64 bits", binary(1, 64, SHL), "from 0 to 63"},
        {"shift right by -1 bits", binary(1, -1, SHR), "from 0 to 63"},
        {"division by zero", binary(1, 0, DIV), "division by zero"},
        {"remainder of a division by zero", binary(1, 0, MOD), "division by zero"},
        {"the smallest number divided by -1", binary(kMin, -1, DIV), "does not fit"},
        {"the remainder of the smallest number and -1", binary(kMin, -1, MOD), "does not fit"},
    };
}

inline PortCases value_port_traps() {
    return {
        {"a member of a string", {{"t", X}, {"a", FIELD}}, "not an object"},
        {"a member of no value", {{"a", FIELD}}, "does not exist"},
        {"a member name that is a number", {{ARGS, X}, {Json{1}, FIELD}}, "not a string"},
        {"a new member name that is not ASCII", {{ARGS, X}, {"ë", Y}, {"v", SET}}, "not ASCII"},
        {"setting a member without a name", {{ARGS, X}, {"v", SET}}, "does not exist"},
        {"removing a member of an array", {{kList, X}, {"b", UNSET}}, "not an object"},
        {"removing a member of no value", {{"b", UNSET}}, "does not exist"},
        {"removing a member whose name is a number", {{ARGS, X}, {Json{1}, UNSET}}, "not a string"},
        {"the integer in a string", {{"5", INT}}, "not an integer"},
        {"a number of 54 bits", {{base::kJsonIntegerMax + 1, MKINT}}, "at most 53 bits"},
        {"a negative number of 54 bits", {{-base::kJsonIntegerMax - 1, MKINT}}, "at most 53 bits"},
        {"an item of an object", {{ARGS, X}, {0, ITEM}}, "not an array"},
        {"an item of no value", {{0, ITEM}}, "does not exist"},
        {"the length of a number", {{Json{5}, LEN}}, "have a length"},
        {"the length of no value", {{0, LEN}}, "does not exist"},
        {"appending to an object", {{ARGS, X}, {"v", PUSH}}, "not an array"},
        {"appending no value", {{kList, X}, {0, PUSH}}, "does not exist"},
        {"appending to no value", {{"v", PUSH}}, "does not exist"},
        {"setting a member to no value", {{ARGS, X}, {"n", Y}, {0, SET}}, "does not exist"},
        {"the JSON of no value", {{0, TEXT}}, "does not exist"},
        {"SHA-256 of a number", {{Json{5}, SHA256}}, "not a string"},
        {"the boolean in a number", {{Json{1}, BOOL}}, "not a boolean"},
        {"the boolean in no value", {{0, BOOL}}, "does not exist"},
        {"the integer in no value", {{0, INT}}, "does not exist"},
        {"a part of an array", {{kList, X}, {0, SLICE}}, "not a string"},
        {"a part that begins after the end", slice("aë学", 4, 0), "that many characters"},
        {"a part that ends after the end", slice("aë学", 1, 3), "that many characters"},
        {"a part before the start", slice("aë学", -1, 1), "at least 0"},
        {"a part with a negative length", slice("aë学", 1, -1), "at least 0"},
        {"a part with the largest length", slice("aë学", 1, kMax), "that many characters"},
        {"concatenating a number", {{"a", X}, {Json{1}, CAT}}, "not a string"},
    };
}

inline PortCases record_port_traps() {
    return {
        {"reading a write-only port", {{PUT, X}}, "this port cannot be read (PUT, -21)"},
        {"storing in an undeclared collection", put_at("secret", "k"), "does not declare"},
        {"reading an undeclared collection", {{"secret", X}, {"a", GET}}, "does not declare"},
        {"looking for a record in an undeclared collection",
         {{"secret", X}, {"a", HAS}},
         "does not declare"},
        {"deleting from an undeclared collection", {{"secret", X}, {"a", DEL}}, "does not declare"},
        {"a collection of the protocol", {{"wallets", X}, {"a", GET}}, "does not declare"},
        {"an empty key", put_at("notes", ""), "1 to 128 bytes"},
        {"a key that is too long", put_at("notes", Json{kLongestKey + "k"}), "1 to 128 bytes"},
        {"a key with a line feed", put_at("notes", "a\nb"), "1 to 128 bytes"},
        {"a key with DEL", put_at("notes", "a\x7F"), "1 to 128 bytes"},
        {"a key with a C1 control character", put_at("notes", "a\xC2\x85"), "1 to 128 bytes"},
        {"a key that is not a string", put_at("notes", Json{5}), "key is not a string"},
        {"a record with a digest twice",
         put_json(R"({"a":[{"...":"x"}],"b":[{"...":"y"}],"c":{"d":[{"...":"x"}]}})"),
         "the same private value twice"},
        {"a digest twice outside of arrays", put_json(R"({"a":{"...":"\\"},"b":{"...":"\\"}})"),
         "the same private value twice"},
        {"storing no value", {{"notes", X}, {"k", Y}, {0, PUT}}, "does not exist"},
    };
}

/// The cases that end without a trap.
inline PortCases all_port_cases() {
    PortCases all = context_port_cases(std::string(43, 'A'));
    for (const auto& cases :
         {number_port_cases(), value_port_cases(), record_port_cases(), date_port_cases(),
          decimal_port_cases(), scale_port_cases(), key_port_cases(), trail_port_cases()})
        all.insert(all.end(), cases.begin(), cases.end());
    return all;
}

}  // namespace contract
