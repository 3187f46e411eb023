// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "contract/ports.hpp"
#include "oisc/image.hpp"

namespace lang {

/// An operand of an instruction.  Builder::finish replaces it by an address.
struct Operand {
    enum class Kind {
        port,
        cell,      // a writable cell
        constant,  // a read-only cell
        label,
        next,  // the next instruction
        halt   // ends the program, as operand C
    };
    Kind kind = Kind::next;
    std::int64_t value = 0;  // the number of the port, cell, constant or label
    bool operator==(const Operand&) const = default;
};

/// Thrown if a program becomes larger than an image can be.  `generate` catches it.
struct TooLarge {};

/// Builds a program of instructions `A B C` for the machine (SPEC, section 7).  The memory contains
/// the instructions, then the constants, then the writable cells.  The first two are read-only. The
/// writable cells start as 0 and are not part of the image.
class Builder {
  public:
    static Operand port(contract::Port port) {
        return {Operand::Kind::port, static_cast<std::int64_t>(port)};
    }
    Operand new_cell() { return {Operand::Kind::cell, cells_++}; }
    Operand new_label();
    // Read-only cells with a number, the handle of a JSON value, or the address of a label.
    Operand number(std::int64_t number);
    Operand handle(const base::Json& value);
    Operand address(const Operand& label);

    /// Sets the source line of the instructions that follow.
    void set_line(int line) { line_ = line; }
    /// Sets the address of the label to the next instruction.
    void place(const Operand& label);
    void append(const Operand& a, const Operand& b, const Operand& c = {});
    void jump(const Operand& label) { append(zero_, zero_, label); }
    void halt() { append(zero_, zero_, {Operand::Kind::halt, 0}); }
    /// Jumps if the cell is 0 or less.  Does not change the cell.
    void jump_if_not_positive(const Operand& cell, const Operand& label) {
        append(zero_, cell, label);
    }
    /// Copies a value to a writable cell.
    void store(const Operand& cell, const Operand& value);

    struct Program {
        oisc::Image image;
        std::int64_t cells = 0;
        std::vector<int> lines;  // lines[i]: source line of the instruction at address 3 * i
    };
    [[nodiscard]] Program finish() const;

  private:
    struct Constant {
        enum class Kind { number, handle, address };
        Kind kind;
        std::int64_t value;
        auto operator<=>(const Constant&) const = default;
    };
    struct Instruction {
        Operand a, b, c;
        int line;
    };
    Operand add_constant(Constant constant);
    [[nodiscard]] std::int64_t address_of(const Operand& operand, std::size_t instruction) const;

    std::vector<Instruction> code_;
    std::vector<Constant> constants_;
    std::map<Constant, std::int64_t> constant_index_;
    std::vector<base::Json> values_;
    std::map<std::string, std::int64_t> handles_;  // of values_, by canonical JSON text
    std::size_t constant_bytes_ = 0;
    std::vector<std::int64_t> labels_;  // address of each label; -1: not placed yet
    std::int64_t cells_ = 0;
    int line_ = 1;
    Operand zero_ = new_cell();  // always 0
};

}  // namespace lang
