// SPDX-License-Identifier: Apache-2.0
// The way in for the files that users pass.  The path "-" means stdin.  Each function that reads
// takes a limit, and stops there.  It throws TooLargeError, and UsageError if it cannot read.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "base/json.hpp"
#include "client/errors.hpp"
#include "os/file.hpp"
#include "text/input_limits.hpp"

namespace client {

class TooLargeError : public RefusedError {
  public:
    using RefusedError::RefusedError;
};

/// An open file, pipe or device.
class InputFile {
  public:
    explicit InputFile(const std::string& path);
    InputFile(const InputFile&) = delete;
    InputFile& operator=(const InputFile&) = delete;

    /// Returns the path, or "stdin".
    [[nodiscard]] const std::string& name() const { return name_; }
    [[nodiscard]] int descriptor() const { return file_.descriptor(); }
    /// Returns the size of a regular file, after it has compared it with the limit.
    [[nodiscard]] std::optional<std::size_t> check_size(const text::InputLimit& limit) const;
    /// Returns the next `count` bytes, or fewer at the end.
    [[nodiscard]] std::string read_piece(std::size_t count) const;
    /// Returns `start`, which has been read before, followed by the rest of the file.
    [[nodiscard]] std::string read_rest(const text::InputLimit& limit, std::string start) const;

  private:
    std::string name_;
    os::File file_;
};

/// Returns the content of a file as it is.  text/saved_text.hpp decodes it.
std::string read_bytes(const std::string& path, const text::InputLimit& limit);

/// Reads a file with `parse_user_json`.
base::Json read_json(const std::string& path, const text::InputLimit& limit);

/// Parses JSON that the user has written, saved or pasted.  `name` says in error messages where the
/// text is from.  Throws RefusedError with the line and the column of the mistake.
base::Json parse_user_json(std::string_view bytes, const std::string& name);

/// Reads a line of stdin, and returns it without blanks at its ends, or nullopt if stdin has ended.
std::optional<std::string> read_answer(const text::InputLimit& limit = text::kAnswerLimit);

/// Returns the first line of a file in the data directory, or an empty text if it cannot be read.
std::string read_first_line(const std::string& path);

/// Returns true for "-" and for a path that exists.  Unlike std::filesystem::exists, it does not
/// throw for a pasted text that is too long for a path.
bool names_input(const std::string& argument);

/// Throws std::runtime_error.
void write_text(const std::string& path, std::string_view text);

}  // namespace client
