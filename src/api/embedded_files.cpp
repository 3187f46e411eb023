// SPDX-License-Identifier: Apache-2.0
#include "api/embedded_files.hpp"

// src/CMakeLists.txt adds the root of the sources to the search path of the assembler.
asm(R"(
    .macro jot_embed name, file
    .globl \name
    .hidden \name
    \name:
    .incbin "\file"
    .byte 0
    .endm
    .pushsection .rodata
    jot_embed jot_errors_md, "docs/ERRORS.md"
    jot_embed jot_operations_json, "src/api/openapi/operations.json"
    jot_embed jot_components_json, "src/api/openapi/components.json"
    jot_embed jot_schemas_json, "src/api/openapi/schemas.json"
    .popsection
)");
