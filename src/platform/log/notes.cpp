// SPDX-License-Identifier: Apache-2.0
#include "log/notes.hpp"

#include <atomic>

namespace logging {

namespace {

std::atomic<NoteHandler> note_handler = nullptr;

}  // namespace

void set_note_handler(NoteHandler handler) { note_handler = handler; }

void write_note(std::string_view text) {
    if (const auto handler = note_handler.load()) handler(text);
}

}  // namespace logging
