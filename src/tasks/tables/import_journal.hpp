// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdio>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tables/import_row.hpp"

namespace tables {

/// Remembers in which transactions rows were sent.
///
/// Records do not always show that a row was imported: an action may add an amount to a sum, or
/// write a value that the wallet may not read.  So each transaction is written to this file before
/// it is sent.  The file never says that a row was saved.  The next run asks the node about that.
///
/// Each line has the id of a transaction or the word `forget`, followed by fingerprints of rows.
class ImportJournal {
  public:
    /// Makes a journal without a file.
    ImportJournal() = default;
    /// Opens and locks the file.  Throws UsageError, including when another import has locked it.
    ImportJournal(std::string path, bool may_create);

    /// Returns the transactions that were signed for the row in earlier runs, oldest first.
    [[nodiscard]] std::vector<RowReceipt> find(const ImportRow& row) const;
    /// `sync` must follow before the transaction is sent.  Both throw std::system_error.
    void add(const std::string& transaction, const RowList& rows);
    /// Returns when all lines are on the disk.
    void sync();
    /// Forgets all other rows.  So a row that is changed, and later changed back, is sent again.
    void keep_only(const std::vector<ImportRow>& rows);

  private:
    void read_line(const std::string& line);
    void append_line(const std::string& line);

    struct CloseFile {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };
    std::string path_;
    std::unique_ptr<std::FILE, CloseFile> file_;
    std::map<std::string, std::vector<RowReceipt>> sent_;  // by fingerprint
};

}  // namespace tables
