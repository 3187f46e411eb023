// SPDX-License-Identifier: Apache-2.0
// The table of ports.  The machine, the assembler and the price list all use it.
//
// Most ports are triggers: a program sets X, and Y if the port needs it, and then writes the last
// operand `v` to the port.  The result is in R.  For example, `kname X / id GET / in r R` stands
// for "r = name[id]".  Registers such as X cost only the gas of the instruction that accesses them.
//
// Prices are measured with bench/ports.cpp: per gas, a port should take a node at most three times
// as long as the instruction of the machine.  bench/README.md names the exceptions.  The price of
// a trigger has a fixed part and a part for the bytes that it reads or copies.  PUT and DEL cost
// most because they change the state, whose hashes must then be computed again.  Every node stores
// what PUT and EMIT write, so they charge 8 gas per byte, the same as for a byte of a transaction.
#include "contract/ports.hpp"

#include <algorithm>

#include "base/assert.hpp"

namespace contract {

namespace {

using enum Port;
using enum Access;
using enum ChargedBytes;

constexpr Price gas(std::int64_t fixed, std::int64_t per_8_bytes = 0, ChargedBytes charged = none) {
    return {fixed, per_8_bytes, charged};
}

constexpr PortRow from_list_2(PortRow row) {
    row.first_list = 2;
    return row;
}

constexpr PortRow from_list_3(PortRow row) {
    row.first_list = 3;
    return row;
}

/// The row of a port, or an empty row for an address that is not in `Port`.  The switch has no
/// `default`, so that a port without a row does not compile.  If a later list changes a port, this
/// function also needs the number of the list.
constexpr PortRow describe(Port port) {
    switch (port) {
        case R: return {port, "R", read, gas(0), "result of the last trigger"};
        case X: return {port, "X", read_write, gas(0), "first operand of triggers"};
        case Y: return {port, "Y", read_write, gas(0), "second operand of triggers"};
        case PTR: return {port, "PTR", read_write, gas(0), "address of the cell that MEM accesses"};
        case MEM: return {port, "MEM", read_write, gas(0), "the cell at address PTR"};
        case ARGS: return {port, "ARGS", read, gas(0), "the action, an object"};
        case CALLER: return {port, "CALLER", read, gas(0), "id of the calling wallet, a string"};
        case HEIGHT: return {port, "HEIGHT", read, gas(0), "height of the block, a number"};
        case TIME: return {port, "TIME", read, gas(0), "iat of the block, a number"};
        case NEW: return {port, "NEW", read, gas(15), "a new empty object"};
        case JMP:
            return {port, "JMP", write, gas(0), "continues at address v; -1 ends the call as done"};
        case STK:
            return {port, "STK", read_write, gas(0), "the stack: writing pushes v, reading pops"};
        case FIELD:
            return {port, "FIELD", write, gas(40, 1, text_v),
                    "R = member v of object X, or 0 if it is missing"};
        case INT: return {port, "INT", write, gas(5), "R = value of the JSON integer v"};
        case MKINT: return {port, "MKINT", write, gas(15), "R = JSON integer with the value v"};
        case SAME:
            return {port, "SAME", write, gas(10, 2, size_xv),
                    "R = 1 if the values X and v are equal, otherwise 0"};
        case GET:
            return {port, "GET", write, gas(200, 8, written_record),
                    "R = record v of collection X, or 0 if it is missing"};
        case PUT:
            return {port, "PUT", write, gas(4'000, 64, written_v),
                    "sets record Y of collection X to the value v"};
        case HAS:
            return {port, "HAS", write, gas(150),
                    "R = 1 if collection X has a record v, otherwise 0"};
        case SET:
            return {port, "SET", write, gas(40, 6, size_xv_text_y),
                    "R = object X with member Y set to the value v"};
        case CAT:
            return {port, "CAT", write, gas(30, 2, size_xv), "R = string X followed by string v"};
        case EMIT:
            return {port, "EMIT", write, gas(60, 64, written_v_text_x),
                    "emits an event with the text X and the data v"};
        case FAIL:
            return {port, "FAIL", write, gas(10, 1, text_v),
                    "refuses the call; the string v is the reason"};
        case MUL: return {port, "MUL", write, gas(2), "R = X * v; traps on overflow"};
        case DIV:
            return {port, "DIV", write, gas(5),
                    "R = X / v, rounded towards 0; traps on overflow and if v is 0"};
        case MOD: return {port, "MOD", write, gas(5), "R = remainder of X / v; traps like DIV"};
        case LT: return {port, "LT", write, gas(2), "R = 1 if X < v, otherwise 0"};
        case ROLE:
            return {port, "ROLE", write, gas(20, 1, text_v),
                    "R = 1 if the calling wallet has role v, otherwise 0"};
        case DEL:
            return {port, "DEL", write, gas(4'000),
                    "deletes record v of collection X; R = 1 if it existed, otherwise 0"};
        case ADD: return {port, "ADD", write, gas(2), "R = X + v; traps on overflow"};
        case SUB: return {port, "SUB", write, gas(2), "R = X - v; traps on overflow"};
        case EQ:
            return {port, "EQ", write, gas(2),
                    "R = 1 if the numbers X and v are equal, otherwise 0"};
        case AND: return {port, "AND", write, gas(2), "R = bitwise AND of X and v"};
        case OR: return {port, "OR", write, gas(2), "R = bitwise OR of X and v"};
        case XOR: return {port, "XOR", write, gas(2), "R = bitwise XOR of X and v"};
        case SHL: return {port, "SHL", write, gas(2), "R = X shifted left by v bits"};
        case SHR:
            return {port, "SHR", write, gas(2), "R = X shifted right by v bits, filled with zeros"};
        case ITEM:
            return {port, "ITEM", write, gas(10),
                    "R = item v of array X, counted from 0, or 0 if it is missing"};
        case LEN:
            return {port, "LEN", write, gas(10, 2, text_v),
                    "R = number of code points, items or members of v"};
        case LIST: return {port, "LIST", read, gas(15), "a new empty array"};
        case PUSH:
            return {port, "PUSH", write, gas(40, 6, size_xv),
                    "R = array X with the value v added at the end"};
        case TEXT:
            return {port, "TEXT", write, gas(30, 8, written_v),
                    "R = canonical JSON of the value v, a string"};
        case SHA256:
            return {port, "SHA256", write, gas(150, 4, text_v),
                    "R = SHA-256 hash of the string v, in hexadecimal"};
        case BOOL:
            return {port, "BOOL", write, gas(5),
                    "R = 1 if the JSON boolean v is true, otherwise 0"};
        case MKBOOL:
            return {port, "MKBOOL", write, gas(15), "R = JSON true if v > 0, otherwise JSON false"};
        case SLICE:
            return {port, "SLICE", write, gas(30, 4, text_x),
                    "R = v code points of string X from number Y on, counted from 0"};
        case WALLET:
            return {port, "WALLET", write, gas(300),
                    "R = 1 if v is the id of a registered wallet that is not revoked, otherwise 0"};
        case ORGANISATION:
            return from_list_2({port, "ORGANISATION", read, gas(0),
                                "id of the caller's organisation, or the empty string"});
        case DATE:
            return from_list_2(
                {port, "DATE", write, gas(20), "R = days from 1970-01-01 to the date v"});
        case MKDATE:
            return from_list_2(
                {port, "MKDATE", write, gas(80), "R = the date v days after 1970-01-01"});
        case DECIMAL:
            return from_list_2({port, "DECIMAL", write, gas(20),
                                "R = 10^Y times the decimal v, which has Y decimals"});
        case MKDECIMAL:
            return from_list_2(
                {port, "MKDECIMAL", write, gas(80), "R = the decimal v / 10^Y, with Y decimals"});
        case SCALE:
            return from_list_2({port, "SCALE", write, gas(20),
                                "R = X * Y / v, with halves rounded away from 0; traps like DIV"});
        case UNSET:
            return from_list_2(
                {port, "UNSET", write, gas(40, 6, size_xv), "R = object X without member v"});
        case KEY:
            return from_list_2({port, "KEY", write, gas(200, 20, written_v),
                                "R = the record key for the array v"});
        case ERASE:
            return from_list_3(
                {port, "ERASE", write, gas(4000, 64, written_v),
                 "record Y of collection X gives up the earlier values that v names"});
        case INSTANT:
            return from_list_3({port, "INSTANT", write, gas(30),
                                "R = seconds from 1970-01-01 00:00 UTC to the instant v"});
        case MKINSTANT:
            return from_list_3({port, "MKINSTANT", write, gas(120),
                                "R = the instant v seconds after 1970-01-01 00:00 UTC"});
        case HASORG:
            return from_list_3(
                {port, "HASORG", write, gas(1000),
                 "R = 1 if v is the id of an organisation that is not suspended, otherwise 0"});
        case HELD:
            return from_list_3(
                {port, "HELD", read, gas(0), "1 if a node holds the caller's key, otherwise 0"});
    }
    return {};
}

std::vector<PortList> make_lists() {
    constexpr std::int64_t kLowestAddress = -255;
    std::vector<PortRow> all;
    std::int64_t latest = 1;
    for (std::int64_t address = -1; address >= kLowestAddress; --address) {
        const auto row = describe(static_cast<Port>(address));
        if (row.name.empty()) continue;
        all.push_back(row);
        latest = std::max(latest, row.first_list);
    }
    std::vector<PortList> lists;
    for (std::int64_t number = 1; number <= latest; ++number) {
        auto rows = all;
        std::erase_if(rows, [&](const PortRow& row) { return row.first_list > number; });
        lists.emplace_back(number, std::move(rows));
    }
    return lists;
}

const std::vector<PortList>& all_lists() {
    static const std::vector<PortList> lists = make_lists();
    return lists;
}

}  // namespace

PortList::PortList(std::int64_t number, std::vector<PortRow> rows)
    : number_{number}, rows_{std::move(rows)} {
    JOT_ASSERT(rows_.size() < positions_.size());
    for (std::size_t i = 0; i < rows_.size(); ++i)
        positions_.at(static_cast<std::size_t>(-static_cast<std::int64_t>(rows_[i].port))) =
            static_cast<std::uint8_t>(i + 1);
}

const PortRow* PortList::find(std::string_view name) const {
    const auto row = std::ranges::find(rows_, name, &PortRow::name);
    return row == rows_.end() ? nullptr : &*row;
}

const PortList* port_list(std::int64_t number) {
    const auto list = std::ranges::find(all_lists(), number, &PortList::number);
    return list == all_lists().end() ? nullptr : &*list;
}

const PortList& latest_port_list() { return all_lists().back(); }

}  // namespace contract
