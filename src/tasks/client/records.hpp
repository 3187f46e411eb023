// SPDX-License-Identifier: Apache-2.0
// Reads lists of records from the read model of a node.  All requests throw as those of
// client::Node.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "client/errors.hpp"
#include "client/lists/collections.hpp"
#include "client/lists/rows.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace client {

/// A record must meet all conditions.
struct RecordSelection {
    using Filters = std::vector<std::pair<std::string, std::string>>;  // member and value

    std::vector<std::string> keys = {};  // any number, but not with `sort`; empty: all keys
    Filters where = {};
    std::string search = {};
    std::string sort = {};                   // MEMBER, -MEMBER, or - for the keys in reverse
    std::optional<std::int64_t> at = {};     // a height; not with `search` and `sort`
    std::optional<std::int64_t> limit = {};  // for all pages together
    registers::Conditions conditions = {};   // comparisons with values
    std::string view = {};
    std::optional<std::int64_t> today = {};  // by default that of this machine
    bool only_outdated = false;              // not with `at`
    bool with_sign_offs = false;             // not for totals
    bool with_earlier = false;               // not for totals
    bool with_derived = false;               // the reader signs in if derived columns need that
    bool searches_titles = false;            // also those that references show
    /// The next page is requested while the records of one are visited.  The visitor must then
    /// neither use the reader nor print.
    bool reads_ahead = false;
};

inline constexpr const char* kWhereForms =
    "MEMBER=VALUE, or with !=, <, <=, > or >=; 'MEMBER in A,B' or with a list in JSON; 'MEMBER is "
    "empty'; 'MEMBER is not empty'; 'MEMBER refers to KEY'";
/// Reads the values of `--where`, which have one of kWhereForms.  Throws UsageError.
registers::Conditions parse_where_options(const std::vector<std::string>& options);

/// Returns a warning if some records were last written before a formula, or else "".
std::string describe_outdated(const Node& node, const std::string& collection);
/// Returns a view of all records for an empty name.  Throws UsageError, with a similar name, if the
/// collection has no such view.
registers::View request_view(const Node& node, const std::string& collection,
                             const std::string& name);

/// Reads one collection.  If it has private members, the reader signs in.  If the node refuses
/// that, it continues without the private values.
class RecordReader {
  public:
    /// `collection` is from `request_collection`.  The reader signs in with `wallet`, or opens the
    /// wallet of the options when it needs one.
    RecordReader(Node node, registers::SharedTable collection, jose::Signer* wallet = nullptr);

    /// The reader then does not sign in.
    void skip_private_values() { skips_private_ = true; }
    /// The first call signs in and asks the node.  If it returns false, `note` says why.
    bool can_read_private();

    /// Calls `visit` once for each record, page by page.  A record that a change has moved to an
    /// earlier page comes last.  Throws UsageError if the selection names an unknown member, and
    /// RefusedError if it names a private one that the user cannot read.
    void read(const RecordSelection& selection, const std::function<void(ListedRecord)>& visit);
    /// Returns the answer of `/v1/totals`.  `parameters` are like `&group=state`.  The selection
    /// has only conditions and a view.  Throws as `read` does.
    base::Json read_totals(const RecordSelection& selection, const std::string& parameters);
    /// Calls `visit` for each version as `/v1/history` describes it, newest first.  Its `value` and
    /// its reasons have private values and markers, or the digests after
    /// `skip_private_values`. Returns the height of the snapshot at which the history begins, or 0.
    std::int64_t read_history(const std::string& key, const std::function<void(base::Json)>& visit);

    [[nodiscard]] const registers::SharedTable& collection() const { return collection_; }
    /// Asks the node for the number of all records.
    [[nodiscard]] std::int64_t count_records() const;
    /// Says which values and records were missing in what was read so far.  Empty if none were.
    [[nodiscard]] std::string note() const;

  private:
    /// Requests `private_path` if the reader can, and otherwise `public_path`.
    base::Json request_either(const std::string& private_path, const std::string& public_path);
    base::Json request_public(const std::string& path);
    void note_missing(const PrivateValues& values);
    [[nodiscard]] std::string write_query(const RecordSelection& selection) const;
    void check_column(const std::string& name);
    /// Checks the columns of the conditions, and returns the view.
    registers::View prepare(const RecordSelection& selection);

    Node node_;
    registers::SharedTable collection_;
    jose::Signer* wallet_;
    bool skips_private_ = false;
    bool needs_caller_ = false;       // for the view that is being read
    bool reads_linked_ = false;       // the selection needs private values of other collections
    std::optional<bool> has_access_;  // to private values; nullopt until the node was asked
    std::string note_;                // why there is no access
    std::string missing_note_;
    std::int64_t undecided_ = 0;
};

}  // namespace client
