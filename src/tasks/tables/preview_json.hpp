// SPDX-License-Identifier: Apache-2.0
// The JSON of `POST /v1/import/ACTION`.  Its schemas in src/core/api/openapi/ begin with `Import`.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tables/import.hpp"
#include "tables/import_file.hpp"

namespace tables {

struct PreviewOptions {
    ImportChoices choices;
    ImportSettings settings;  // without the action
    bool checks = false;      // false: only read the file
};

/// Returns nothing if a member is unknown or has the wrong type.
std::optional<PreviewOptions> parse_preview_options(std::string_view text);

base::Json describe_remark(const Remark& remark);
base::Json describe_picture(const SheetPicture& picture);
base::Json describe_question(const Question& question);
base::Json describe_layout(const ImportFile& file, const std::vector<Question>& further = {});
base::Json describe_public_texts(const Import& job);
/// `given` is the JSON of the row's action before the check.
base::Json describe_checked_row(const ImportRow& row, std::vector<std::string> cells,
                                const std::string& given);

}  // namespace tables
