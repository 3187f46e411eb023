// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <map>
#include <string>
#include <string_view>

#include "oisc/image.hpp"

namespace lang {

struct AssemblyError {
    int line = 0;    // from 1
    int column = 0;  // from 1
    std::string message;
};

struct Assembly {
    oisc::Image image;
    std::map<std::string, std::int64_t> labels;  // name -> address
};

/// Translates the text of a program for the machine (SPEC, section 7).  The image names the oldest
/// list of ports that contains all ports of the program.
///
///     label: A B [C]      one instruction; without C, it continues with the next one
///     .word e …           cells
///     .const NAME JSON    a cell with the handle of a constant
///     .data               all cells from here on are writable, those before it are not
///     .selfmodifying      all cells are writable
///     .equ NAME e         gives a number a name
///     .macro NAME p… / .endm   defines a macro; `@@` in a label makes it unique in each use
///
/// An operand is a sum of decimal numbers, labels, names of ports, and `?`, the address behind the
/// line.  A comment begins with `;`, except within JSON strings.  Execution begins at the label
/// `start`.
std::expected<Assembly, AssemblyError> assemble(std::string_view text);

}  // namespace lang
