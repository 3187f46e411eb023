// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace contract {

/// The addresses of all ports, from -2 to -255 (SPEC 7, Ports).
enum class Port : std::int64_t {
    R = -2,
    X = -4,
    Y = -5,
    PTR = -6,
    MEM = -7,
    ARGS = -8,
    CALLER = -9,
    HEIGHT = -10,
    TIME = -11,
    NEW = -12,
    JMP = -13,
    STK = -14,
    FIELD = -16,
    INT = -17,
    MKINT = -18,
    SAME = -19,
    GET = -20,
    PUT = -21,
    HAS = -22,
    SET = -23,
    CAT = -25,
    EMIT = -26,
    FAIL = -27,
    MUL = -29,
    DIV = -30,
    MOD = -31,
    LT = -32,
    ROLE = -33,
    DEL = -34,
    ADD = -35,
    SUB = -36,
    EQ = -37,
    AND = -38,
    OR = -39,
    XOR = -40,
    SHL = -41,
    SHR = -42,
    ITEM = -43,
    LEN = -44,
    LIST = -45,
    PUSH = -46,
    TEXT = -47,
    SHA256 = -48,
    BOOL = -49,
    MKBOOL = -50,
    SLICE = -51,
    WALLET = -52,
    ORGANISATION = -53,
    DATE = -54,
    MKDATE = -55,
    DECIMAL = -56,
    MKDECIMAL = -57,
    SCALE = -58,
    UNSET = -59,
    KEY = -60,
    ERASE = -61,
    INSTANT = -62,
    MKINSTANT = -63,
    HASORG = -64,
    HELD = -65,
};

/// How a program can use a port: it reads operand A and writes operand B.
enum class Access { read, write, read_write };

/// The operands whose bytes add to the price of a port.  There are three measures: `text` is the
/// length of a string and 0 for other values, `size` is size_of() in values.hpp, and `written` is
/// the size or the length of the canonical JSON, whichever is more.
enum class ChargedBytes {
    none,
    text_v,
    text_x,
    size_xv,
    size_xv_text_y,
    written_v,
    written_v_text_x,
    written_record
};

/// In gas, charged before the effect.  Each 8 charged bytes cost `per_8_bytes`, rounded up.
struct Price {
    std::int64_t fixed = 0;
    std::int64_t per_8_bytes = 0;
    ChargedBytes charged_bytes = ChargedBytes::none;

    [[nodiscard]] std::int64_t of_bytes(std::int64_t bytes) const {
        return per_8_bytes * ((bytes + 7) / 8);
    }
};

struct PortRow {
    Port port{};
    std::string_view name;
    Access access = Access::read;
    Price price;
    std::string_view description;
    std::int64_t first_list = 1;  // the first list that contains the port

    [[nodiscard]] bool readable() const { return access != Access::write; }
    [[nodiscard]] bool writable() const { return access != Access::read; }
};

/// A version of the ports: which ports exist and what they cost.  An image names the list for which
/// it was made.  Nodes execute old blocks again, so a list must not change once a network uses it.
class PortList {
  public:
    /// Each port must occur at most once.
    PortList(std::int64_t number, std::vector<PortRow> rows);

    [[nodiscard]] std::int64_t number() const { return number_; }
    [[nodiscard]] const std::vector<PortRow>& rows() const { return rows_; }

    /// Each of these returns null if the list does not contain the port.
    [[nodiscard]] const PortRow* find(std::int64_t address) const {
        // The arithmetic is unsigned because the smallest word has no positive counterpart.
        const auto index = std::uint64_t{0} - static_cast<std::uint64_t>(address);
        if (index >= positions_.size() || positions_[index] == 0) return nullptr;
        return &rows_[positions_[index] - std::size_t{1}];
    }
    [[nodiscard]] const PortRow* find(Port port) const {
        return find(static_cast<std::int64_t>(port));
    }
    [[nodiscard]] const PortRow* find(std::string_view name) const;

  private:
    std::int64_t number_;
    std::vector<PortRow> rows_;
    /// By address without sign: 1 + the index of the port in `rows_`, or 0 if it is missing.
    std::array<std::uint8_t, 256> positions_{};
};

/// Returns null if this version of jotchain does not know the list.
const PortList* port_list(std::int64_t number);
/// The list for new programs.
const PortList& latest_port_list();

}  // namespace contract
