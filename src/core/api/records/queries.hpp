// SPDX-License-Identifier: Apache-2.0
// What the API can ask the read model.  The module `read_model` answers.
#pragma once
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "api/problems.hpp"
#include "api/request.hpp"
#include "engine/view.hpp"
#include "lang/utc_offset.hpp"
#include "private_data/opened_values.hpp"
#include "registers/cell_history.hpp"
#include "registers/condition.hpp"

namespace api {

struct CollectionInfo {
    struct Member {
        std::string name;
        bool is_private = false;
    };
    std::string name;
    std::int64_t count = 0;
    std::vector<Member> members = {};  // that any record has or had
};

class PrivateReader;
class ReadRights;
struct ReadRule;

/// Selects records of one collection.  A record must meet all conditions, which have no
/// variables; see `bind_conditions`.
struct RecordQuery {
    std::string collection;
    std::vector<std::string> keys = {};  // empty: any key
    registers::Conditions filters = {};  // on columns of the record itself
    std::string search = {};
    std::string sort = {};  // a member or `key`; empty: the bytes of the key
    bool descending = false;
    std::optional<base::Height> at = {};  // only with `filters`, `after` and `limit`
    std::string after = {};               // `next` of the previous page
    std::int64_t offset = 0;
    std::int64_t limit = 50;
    bool reads_private = false;  // the caller may read the values that are not restricted
    bool reads_own = false;      // the caller may read those of the node's organisation
    /// Decides about the values for which the roles of this collection do not count.
    std::function<bool(const ledger::ValueId&)> may_read = {};
    bool only_outdated = false;    // those whose last write is older than a formula; not with `at`
    bool searches_titles = false;  // `search` also finds the titles that references show
    std::optional<std::int64_t> today = {};  // without it, the query has no derived columns
    /// Gives the rights for the inputs of derived columns and for titles.  It returns null for a
    /// collection whose private values the request may not use.
    std::function<const PrivateReader*(const std::string& collection)> find_reader = {};
    /// It is set for a caller who reads by `read` rights.  Unless the query has `keys`, it leaves
    /// out the records that none of them matches.
    const ReadRights* partial_rights = nullptr;
    bool with_undecided = false;       // it keeps the records about which a filter cannot decide
    std::string caller = {};           // only the same one can continue after a private value
    registers::Conditions links = {};  // about other records; see `is_link`
    bool with_following = false;
    /// The zone of the days and times in `search` and `filters`.  The offset counts if the node
    /// knows no zone of this name.
    std::string time_zone = {};
    lang::UtcOffset utc_offset = {};
};

/// Counts the records about which a filter or a search cannot decide.
struct UndecidedCount {
    std::int64_t all = 0;
    std::int64_t erased = 0;  // of these, only erased cells leave them undecided
};

struct RecordPage {
    struct Row {
        std::string key;
        std::string text;         // as it is stored
        base::Height height;      // of its last change
        base::Json derived = {};  // as in the API; null without derived columns
        registers::ErasedNames erased = {};
    };
    std::vector<Row> rows = {};
    std::optional<std::int64_t> total = {};  // of all pages; not known for an earlier height
    std::string next = {};                   // empty on the last page
    std::string unknown_member = {};         // one that the query names, but no record has
    /// Of the whole collection, if it has formulas.  It is not known for an earlier height.
    std::optional<std::int64_t> outdated = {};
    UndecidedCount undecided = {};
    bool continues_at_offset = false;  // because the node cannot open the position in `after`
    /// With `with_following` and in the order of a derived column: the keys of all later pages.
    std::vector<std::string> following = {};
};

// totals_query.hpp defines these.
struct Totals;
struct TotalsQuery;

/// Says what is wrong with a query.
struct QueryRefusal {
    std::string detail;
    std::optional<ProblemType> type = {};  // none: an ordinary bad request

    [[nodiscard]] Response to_response() const {
        return type ? problem(*type, detail) : problem(400, "Bad Request", detail);
    }
};

struct SimilarKey {
    ledger::RecordKey record;
    bool exists = false;  // otherwise the record was deleted or undone
};

struct TransactionRow {
    std::int64_t position = 0;  // grows along the chain
    std::string id;
    base::Height height;
    base::Time time;
    std::string wallet;
    std::string action;        // the name of its first action
    std::int64_t actions = 0;  // how many it has
    std::optional<std::string> refusal = {};
    std::int64_t changes = 0;                     // how many records it has changed
    std::vector<ledger::RecordKey> records = {};  // the first three of them
    std::optional<std::string> event = {};        // the text of its first event
};

struct TransactionQuery {
    std::optional<base::WalletId> wallet = {};
    bool only_refused = false;
    std::int64_t before = INT64_MAX;  // a position
    std::int64_t limit = 50;
    std::int64_t offset = 0;
};

struct RecordVersion {
    std::int64_t position = 0;
    base::Height height;
    base::Time time;
    std::optional<std::string> text;  // nullopt: the record was deleted
    /// These are empty if the protocol changed the record without a transaction.
    std::string transaction, wallet, action;
    std::string actions = {};  // JSON, as in the body of an entry of a trail
    /// These are empty unless the transaction has applied a change.  `approvals` is JSON.
    std::string proposer = {}, approvals = {};
};

/// The newest versions and erasures of one record, in the order of its trail.
struct RecordEntries {
    struct Entry {
        RecordVersion version;    // without `action`, `proposer` and `approvals`
        std::string erased = {};  // JSON: the names of the members; empty unless it is an erasure
    };
    std::vector<Entry> entries = {};
    bool is_complete = true;                   // otherwise older ones are left out
    registers::ErasedNames erased_names = {};  // of the last version
};

/// Selects the records of which any version has one of the texts inside one of the members.
struct MentionQuery {
    std::string collection;
    std::vector<std::string> texts = {};
    std::vector<std::string> members = {};  // as they are stored
    std::int64_t after = 0;                 // `next` of the previous page
    bool takes_all = false;                 // it selects each record that exists or has existed
};

struct ChangeLogPosition {
    std::int64_t position = INT64_MAX;  // of the transaction
    std::int64_t index = 0;             // among its changes
    auto operator<=>(const ChangeLogPosition&) const = default;
};

/// A change must meet all conditions.
struct ChangeLogQuery {
    base::Height first = {};
    base::Height last = {};
    std::set<std::string> collections = {};  // empty: any
    std::string action = {};                 // empty: any
    /// One of these wallets must have sent, proposed or approved it.
    std::optional<std::set<std::string>> authors = {};
    ChangeLogPosition before = {};
    std::int64_t limit = 50;
};

struct LoggedChange {
    ChangeLogPosition id;
    ledger::RecordKey key;
    RecordVersion version = {};  // that of an erasure has no text
    std::optional<RecordVersion> older = {};
    std::string erased = {};  // JSON: the names of the members; empty unless it is an erasure
};

struct ChangeLogPage {
    std::vector<LoggedChange> changes;
    std::optional<ChangeLogPosition> next;
};

struct TrailQuery {
    std::string name;
    std::int64_t after = 0;       // the number of an entry
    std::int64_t until = 0;       // that of the last one
    std::size_t bytes = 4 << 20;  // after which no further line begins
};

/// One snapshot of the read model.  Its functions throw if they take too long or the file fails.
/// The node then responds with an error.
class Queries {
  public:
    virtual ~Queries() = default;

    /// The height of the newest block that the snapshot contains.
    [[nodiscard]] virtual base::Height height() const = 0;
    /// This block, or a descendant if it is no longer in memory.
    [[nodiscard]] virtual const chain::ValidBlock& block() const = 0;
    /// The height at which histories begin.  If it is not 0, the read model has the records after
    /// this block, but only the transactions of later blocks.
    virtual base::Height first_height() = 0;
    /// Finds a transaction or a vote.
    virtual std::optional<chain::EntryPosition> find_entry(const base::EntryId& id) = 0;
    /// All collections that have or had records, sorted by name.
    virtual std::vector<CollectionInfo> list_collections() = 0;
    virtual std::expected<RecordPage, QueryRefusal> list_records(const RecordQuery& query) = 0;
    /// The rows have only keys, in the order of their bytes.  Of the members that choose a page,
    /// only `after` counts.
    virtual std::expected<RecordPage, QueryRefusal> list_keys(const RecordQuery& query) = 0;
    /// Returns a function that applies the filters to one record in its current form.
    virtual std::function<bool(const base::Json&)> make_record_test(const RecordQuery& query) = 0;
    /// Returns the keys of the records that pass the paths and the searches of a rule.  Requires:
    /// it is one of these rights, and has links.
    virtual std::set<std::string> list_linked_keys(const std::string& collection,
                                                   const ReadRights& rights,
                                                   const ReadRule& rule) = 0;
    /// Afterwards, no function of this snapshot can use private values.
    virtual std::expected<Totals, QueryRefusal> compute_totals(const TotalsQuery& query) = 0;
    /// Returns keys of all collections that look like the text, or are the text.
    virtual std::vector<SimilarKey> find_similar_keys(const std::string& text) = 0;
    /// Also returns those of deleted and undone records.
    virtual std::vector<std::string> list_all_keys(const std::string& collection) = 0;
    /// Newest first, below the position `before`.
    virtual std::vector<RecordVersion> list_versions(const ledger::RecordKey& key,
                                                     std::int64_t before, std::int64_t limit) = 0;
    /// Reads the versions up to the block `last`, but at most 10,000 or 8 MiB.
    virtual RecordEntries list_entries(const ledger::RecordKey& key, base::Height last,
                                       bool with_erasures) = 0;
    /// Returns those of the version at this position.
    virtual registers::ErasedNames read_erased_names(const ledger::RecordKey& key,
                                                     std::int64_t position) = 0;
    /// Returns those present values of a record that are in memory, unless the record is another
    /// one after `tip`.  Only a PrivateReader may call it, because it knows nothing of rights.
    virtual private_data::OpenedRecord find_opened(const ledger::RecordKey& key,
                                                   const chain::ValidBlock& tip) = 0;
    /// The rows have only keys.  The page can be empty although more follow.
    virtual RecordPage list_mentions(const MentionQuery& query) = 0;
    /// Newest first.
    virtual std::vector<TransactionRow> list_transactions(const TransactionQuery& query) = 0;
    /// Returns the newest block that is not younger than this, or the height below `first_height`.
    virtual base::Height find_height(base::Time time) = 0;
    /// Newest first.  The page can be empty although more follow.
    virtual ChangeLogPage list_logged_changes(const ChangeLogQuery& query) = 0;
    /// Counts the entries of a trail up to this block.  Requires: `first_height` is 0.
    virtual std::int64_t count_trail(const std::string& name, base::Height height) = 0;
    /// Returns at least one line, unless the query names none.  Requires: trails have begun, and
    /// `count_trail` has returned at least `until`.
    virtual std::string read_trail(const TrailQuery& query) = 0;
};

/// A request that needs the read model.  The node calls `answer` on a thread of the read model,
/// possibly more than once.
struct Query {
    std::function<Response(Queries&, const engine::View&)> answer;
    bool may_be_stale = false;  // it does not wait until the read model has the newest block
    /// The response of a node without a read model, if it is not `read_model_off`.
    std::optional<Response> without_read_model = {};
    bool is_long = false;  // it reads all matches, so other queries must not wait for it
    /// If it is set, the read model only saves time.  Whenever that cannot answer, this does.
    std::function<Response(const engine::View&)> slow_answer = {};
};

}  // namespace api
