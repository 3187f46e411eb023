// SPDX-License-Identifier: Apache-2.0
// Turns the node's lists of records and versions into rows of cells.  Exports, imports, the plain
// API and the commands all get their records here.  They differ only in how they send a request.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <unordered_set>
#include <vector>

#include "base/json.hpp"
#include "client/lists/collections.hpp"
#include "client/lists/pages.hpp"
#include "client/private_values.hpp"
#include "registers/row.hpp"

namespace client {

struct ListedRecord {
    std::string key;
    base::Json stored;  // as in the ledger, with digests
    registers::Row cells;
    std::int64_t height = 0;  // of its last change
    /// For each member with restricted values: the organisations that can read all of them.
    std::map<std::string, std::vector<std::string>> readers = {};
    base::Json sign_offs = {};  // those that hold, as in the API, if the request asks for them
    /// The earlier versions with `height` and `value`, which has markers.  It is null unless the
    /// request asks for them, and the node has sent all.
    base::Json earlier = {};
};

/// A page of a list, of a history or of the change log.
struct RowsAnswer {
    /// Throws RefusedError if a private value does not match its digest.
    explicit RowsAnswer(base::Json answer);

    /// `stored` is a record or a version in this page, and `item` has its states.
    [[nodiscard]] registers::Row read_cells(const registers::Table& collection,
                                            const base::Json& item, const base::Json& stored) const;
    /// Returns an item of a history with values and markers in place of its digests and gaps.
    [[nodiscard]] base::Json read_version(const registers::Table& collection,
                                          base::Json version) const;

    base::Json document;
    PrivateValues values;
};

struct RowsOptions {
    std::int64_t limit = INT64_MAX;  // of the records that are visited
    bool reads_ahead = false;        // see for_each_page
    /// Gets the values of each page, before its records are visited.
    std::function<void(const PrivateValues&)> note_values = {};
};

/// Reads lists of one collection, and visits each record only once.
class Rows {
  public:
    /// Each parameter of a query begins with `&`.
    using Request = std::function<base::Json(const std::string& query)>;
    using Visit = std::function<void(ListedRecord)>;

    /// `collection` says which columns are private.
    Rows(registers::SharedTable collection, Request request, Visit visit, RowsOptions options = {});

    /// Returns the answer of the node, without the values of its records.
    base::Json read_page(const std::string& query);
    /// Reads all pages.  `is_sorted` says that a change can move a record to a page that was read
    /// already.  Such a record comes last.  If a page has `following`, it asks for these keys, so
    /// the node computes the order only once.
    void read_all(const std::string& query, bool is_sorted);
    /// Counts the records that `read_all` has left out, because a condition cannot decide on them.
    [[nodiscard]] std::int64_t undecided() const { return undecided_; }

  private:
    struct Pass {
        bool is_consistent = true;  // the list has not changed meanwhile
        std::int64_t undecided = 0;
    };
    Pass read_pages(const std::string& query);
    void use_page(base::Json& answer);
    [[nodiscard]] ListedRecord read_record(const RowsAnswer& page, base::Json& item) const;
    [[nodiscard]] bool is_full() const { return std::ssize(visited_) >= options_.limit; }

    registers::SharedTable collection_;
    Request request_;
    Visit visit_;
    RowsOptions options_;
    std::unordered_set<std::string> visited_;  // the keys
    std::int64_t undecided_ = 0;
};

/// Returns the parameters `key` for each request.  Without keys, there is one request.
std::vector<std::string> write_key_queries(const std::vector<std::string>& keys);

}  // namespace client
