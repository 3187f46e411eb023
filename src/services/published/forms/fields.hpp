// SPDX-License-Identifier: Apache-2.0
// The fields of a form, and how their answers are read.  They know only the contract, so nothing
// that a stranger is told can depend on a record.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "contract/file_schema.hpp"
#include "contract/schema.hpp"
#include "inbox/entry.hpp"
#include "published/forms/form_words.hpp"
#include "published/forms/submission.hpp"
#include "registers/register.hpp"
#include "text/time_zones.hpp"

namespace published {

enum class Control : std::uint8_t { line, lines, choice, integer, decimal, date, time, file };

/// One column of a form, in one language.
struct Field {
    struct Choice {
        std::string value;
        std::string label;
    };

    std::string name = {};
    std::string label = {};
    Control control = Control::lines;
    bool is_required = false;
    std::vector<Choice> choices = {};
    registers::ColumnType type = {};
    contract::Schema schema = {};  // of the plain value
    /// A time is typed in this zone, such as `Europe/Berlin` or `UTC+01:00`.
    std::string zone_name = {};
    text::TimeZone zone = {};
    std::string group = {};  // the label of the linked record that it fills, if it fills one
    contract::FileLimits file_limits = {};

    /// Returns null for an optional field that is empty.  The error is a sentence for the sender.
    [[nodiscard]] std::expected<base::Json, std::string> read(const std::string& typed,
                                                              const FormWords& words) const;
    /// Does the same for a file, which is null if the sender has chosen none.  The bytes decide its
    /// type.  The result lacks its index.
    [[nodiscard]] std::expected<std::optional<inbox::SentFile>, std::string> read_file(
        const UploadedFile* sent, const FormWords& words) const;
    /// Returns a text such as `PDF, JPEG, 10 MB`.
    [[nodiscard]] std::string describe_file_limits() const;
};

/// All that a stranger reads of a contract, in one language.
struct Questionnaire {
    std::string title = {};
    std::string introduction = {};
    std::string office = {};
    std::string declaration = {};
    std::vector<Field> fields = {};

    [[nodiscard]] bool takes_files() const;
    static Questionnaire make(const registers::Register& contract, const registers::Form& form,
                              const FormWords& words);
    /// Returns a FormPreview of openapi/schemas.json, without `version` and `retention`.
    [[nodiscard]] base::Json describe() const;
};

}  // namespace published
