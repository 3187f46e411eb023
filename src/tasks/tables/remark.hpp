// SPDX-License-Identifier: Apache-2.0
// What an import tells its user.  The web application translates by `code` and `params`, so
// neither may change its meaning.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "client/errors.hpp"

namespace tables {

/// A fault, a warning or a note.  A message about a row never has a private value.
struct Remark {
    std::string code;
    std::string message;  // in English; it names options of the command
    base::Json params = base::Json::object();
    std::optional<std::size_t> column = {};  // index of the cell that is meant
};

struct RowNote {
    int row = 0;
    Remark remark;
};

/// Something that the file does not decide.
struct Question {
    struct Choice {
        std::string value;                       // for the option
        std::vector<std::string> examples = {};  // cells as they would be read; may be private
    };
    Remark remark;
    std::string option;  // of the command, without dashes
    std::vector<Choice> choices = {};
    /// The choice with which the rows are read.  The user must see it, and confirms it by saving.
    /// If it is empty, the question is open, and nothing can be saved.
    std::string proposal = {};

    [[nodiscard]] bool is_open() const { return proposal.empty(); }
};

/// The file cannot be read, or a choice is invalid.
class ImportError : public client::UsageError {
  public:
    explicit ImportError(Remark remark) : UsageError{remark.message}, remark_{std::move(remark)} {}
    [[nodiscard]] const Remark& remark() const { return remark_; }

  private:
    Remark remark_;
};

}  // namespace tables
