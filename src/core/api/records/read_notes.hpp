// SPDX-License-Identifier: Apache-2.0
// What one answer shows of private values.  The module `read_log` records it if the answer is sent.
#pragma once
#include <compare>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/state.hpp"

namespace api {

// These name the private values that are in no column of the record.
inline constexpr const char* kReasonColumn = "@reason";
inline constexpr const char* kEarlierColumn = "@earlier";  // an earlier value or a reason

/// It never gets a value.  One thread at a time may use it.
class ReadNotes {
  public:
    struct Subject {
        std::string collection = {};            // empty: any
        std::vector<std::string> columns = {};  // empty: any
        bool is_input = false;                  // of a derived column that the answer shows
        auto operator<=>(const Subject&) const = default;
    };
    struct Cell {
        ledger::RecordKey record;
        std::string column;
    };
    using IsShown = std::function<bool(std::string_view digest)>;

    /// Without a key, the values can be those of any record, as in a sum.
    void add(Subject subject, std::string key = {});
    /// Adds the members in which a digest is shown.  `text` is canonical JSON.
    void add_record(const ledger::RecordKey& record, std::string_view text,
                    const IsShown& is_shown);
    /// Adds the records and the keys of files of an answer that becomes a part of this one.
    void add_all(const ReadNotes& part);
    /// From now on, it names no record.  Call it if their selection or order would reveal a value.
    void omit_keys() { omits_keys_ = true; }
    /// The answer is the plain content of the private file with this hex root.
    void set_download(std::string_view root) { download_ = root; }

    [[nodiscard]] bool empty() const { return keys_.empty() && download_.empty(); }
    /// A key can occur several times.
    [[nodiscard]] const std::map<Subject, std::vector<std::string>>& keys() const { return keys_; }
    /// The private files whose keys the answer has, by hex root.
    [[nodiscard]] const std::map<std::string, Cell>& files() const { return files_; }
    [[nodiscard]] const std::string& download() const { return download_; }

  private:
    std::map<Subject, std::vector<std::string>> keys_;
    std::map<std::string, Cell> files_;
    std::string download_;
    bool omits_keys_ = false;
};

}  // namespace api
