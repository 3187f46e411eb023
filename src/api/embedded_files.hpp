// SPDX-License-Identifier: Apache-2.0
// Files that are part of the program.  Each text ends with a zero byte.
#pragma once

extern "C" {
extern const char jot_errors_md[];        // docs/ERRORS.md
extern const char jot_operations_json[];  // src/api/openapi/operations.json
extern const char jot_components_json[];  // src/api/openapi/components.json
extern const char jot_schemas_json[];     // src/api/openapi/schemas.json
}
