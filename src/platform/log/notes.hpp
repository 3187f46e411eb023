// SPDX-License-Identifier: Apache-2.0
// Notes and warnings for the person who has started a command.  Modules do not print, so the
// program decides how they appear.
#pragma once
#include <string_view>

namespace logging {

/// Gets a line, or several, without the last line break.
using NoteHandler = void (*)(std::string_view text);

/// Chooses where the notes of this process go.  Until then, and with null, they are dropped.
void set_note_handler(NoteHandler handler);

/// Tells the user something that does not end the work.  Any thread may call this.
void write_note(std::string_view text);

}  // namespace logging
