// SPDX-License-Identifier: Apache-2.0
// Writes the small files in which something can be ended, such as an API key, also on a full disk.
//
// Deleting a reserve at that moment would not help: the program that has filled the disk takes the
// space at once, and ext4 gives none to a user while root has used up its own share.  So each such
// file has two *spare files* in `spare/`, whose space is allocated in advance.  A write on a full
// disk fills the one that is not in use, and makes the name a hard link to it.  That is as atomic
// as the usual write, and can be repeated without end.
//
// A spare file is never shortened, which would free its space.  So newlines can follow the text.
#pragma once

#include <string>
#include <string_view>

namespace store {

/// Does what os::write_file does, with the mode 0600.  It uses a spare file if the disk is full and
/// the row of the file says so.  Only one thread may write each file.  Another process must hold a
/// shared lock on the data directory from opening the file to the end of its reading.
void write_small_file(const std::string& path, std::string_view text);

/// Makes the spare files as far as the disk has space.  Throws std::system_error.
void prepare_spare_files(const std::string& home);

}  // namespace store
