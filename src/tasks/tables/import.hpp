// SPDX-License-Identifier: Apache-2.0
// Imports a table with any function of a contract.  docs/IMPORT.md describes it for users.
//
// The import knows no collection.  It learns what a row means from the node:
// 1. The schema of the function turns cells into arguments (ImportFile).
// 2. A dry run shows which record the row writes, and what would change (RowChecker).
// 3. If the contract refuses the row, a record may have its values already (RecordSearch).
// 4. If no record shows it, an earlier run may have sent the row (ImportJournal).
// 5. A row of an old file may undo an erasure, a deletion or a correction (row_safeguards.hpp).
// 6. The row may be damaged or mistyped (row_doubts.hpp).
// For a generated action, the description of its contract replaces 2 and 3 (RegisterChecker).
// The rows that remain are sent (RowSender).
//
// Dry runs do not see pending transactions.  So the check first waits until the wallet has none.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "client/node.hpp"
#include "tables/import_file.hpp"
#include "tables/registers/row_sealer.hpp"
#include "tables/row_doubts.hpp"
#include "tables/row_sender.hpp"

namespace tables {

class RunningNumbers;

struct ImportSettings {
    std::string action = {};
    std::string correction = {};  // empty: update_X for register_X, add_X and the like
    int wait_seconds = 600;       // for one block, and for its finality
    bool prints_warning = true;   // for example, that only one node has the values
    bool restores_erased = false;
    bool allows_revert = false;
    std::vector<std::string> readers = {};   // further organisations for `private(owner)` values
    std::optional<std::string> reason = {};  // for all rows whose action takes one
    /// Saves rows without a running number although the collection has records.
    bool adds_unnumbered = false;
    bool seeks_equal_records = true;  // for the rows without a running number
    std::string force = {};           // the value of `--force`
    /// The file comes from another system, whose column can have a name that only happens to fit.
    bool asks_before_replacing = false;
};

/// Returns the fields that the rows have for an action.  The name of a declared collection means
/// its `create`.  Throws RefusedError.
client::ArgumentFields request_import_fields(const client::Node& node, const std::string& name);
/// Returns those of the generated `update` of the same collection.  Throws UsageError too.
client::ArgumentFields request_change_fields(const client::Node& node, const std::string& name);

/// All functions can throw RefusedError and ConnectionError.
class Import {
  public:
    /// Reads the rows of `file`, which must outlive the import.  Throws UsageError.
    Import(client::Node node, ImportSettings settings, const ImportFile& file,
           ImportJournal journal);

    /// Returns the open questions about references.  The check throws ImportError if there is one.
    const std::vector<Question>& read_references(const std::string& wallet);
    /// Gives each row its status, and changes nothing in the ledger.
    void check(jose::Signer& signer, const RowProgress& progress);
    /// Is like `check`, for a node that checks the rows of its caller.  It does not wait for
    /// pending transactions, and `send` must not follow.
    void preview(const std::string& wallet, const RowProgress& progress);
    /// Returns the questions that the check has raised.  `send` must not follow if there is one.
    [[nodiscard]] std::vector<Question> ask_about_replaced_values() const;
    /// An action of the rows that are to be saved, and its argument for the reason of the import.
    struct ReasonUse {
        std::string action;
        const client::ArgumentField* field;
    };
    [[nodiscard]] std::optional<ReasonUse> find_reason_use() const;
    /// Throws UsageError if the text is no valid reason.
    void set_reason(const std::string& text) { sealer_.set_reason(text); }
    /// Saves the new and corrected rows, and returns when they are final.  Requires: `check` was
    /// called with the same wallet.  Throws UsageError if they need a reason, and the import has
    /// none.  It calls `on_blocks` when all rows are in blocks.
    void send(jose::Signer& signer, const RowProgress& progress,
              const std::function<void()>& on_blocks = {});

    [[nodiscard]] const ImportColumns& columns() const { return columns_; }
    /// Has one row for each row of data in the file.
    [[nodiscard]] const std::vector<ImportRow>& rows() const { return rows_; }

  private:
    void find_correction();
    void prepare_sealer();
    /// Signs in with `signer`, if the node needs that to show private values.
    void check_rows(const std::string& wallet, jose::Signer* signer, const RowProgress& progress);
    /// Makes each row faulty that only repeats an earlier one.
    void identify_rows(const std::string& wallet, const RunningNumbers& numbers);
    void recognise_sent_rows(const RowList& rows);
    void refuse_outdated_rows(DryRunner& runner, bool is_preview);
    void refuse_duplicates(std::string ImportRow::* identity);
    RowList select_rows(const std::function<bool(const ImportRow&)>& condition);

    client::Node node_;
    ImportSettings settings_;
    const ImportColumns& columns_;
    bool has_marks_;
    api::Force force_ = parse_import_force(settings_.force);
    RowSealer sealer_;
    ImportJournal journal_;
    std::vector<ImportRow> rows_;
    std::optional<std::vector<Question>> reference_questions_;
    std::int64_t seq_ = 0;  // the wallet's next number when the check began
};

}  // namespace tables
