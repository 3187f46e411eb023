// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "chain/valid_block.hpp"
#include "read_model/erased_cells.hpp"
#include "read_model/outdated.hpp"
#include "read_model/record_index.hpp"
#include "read_model/trails.hpp"

namespace read_model {

/// Makes the file equal to a chain.  There is no queue: it compares the newest block in the file
/// with the chain, undoes what differs, and adds what is missing.  So it continues correctly after
/// a reorganisation, a crash or a pause.
///
/// If the chain begins with a snapshot, the file begins with the records after one block.
///
/// After an exception, the object must be destroyed.  The file then has its last commit.
class Writer {
  public:
    /// Creates the file if there is none.  Throws DamagedFile, including when it has another
    /// schema.  It keeps `reserve_bytes` allocated for its writes on a full disk.
    explicit Writer(const std::string& path, std::uint64_t reserve_bytes = 0);

    /// Writes one commit of limited size.  Returns the height of the newest block in the file, or
    /// -1.  Throws DamagedFile if the file must begin with another block.
    base::Height advance(const chain::ValidBlock& tip);
    void add_sorting(std::int64_t collection, const std::set<std::string>& members);
    /// Empties a large write-ahead log, unless a reader needs it.  SQLite itself keeps its size.
    void shrink_log();
    [[nodiscard]] bool was_deleted() const { return database_.has_moved(); }

  private:
    /// A state that is being copied into an empty file.
    struct FirstState {
        chain::BlockSummary block;
        ledger::State state;
        ledger::RecordKey next = {};
    };

    struct Collection {
        std::int64_t id = 0;
        std::int64_t next_record = 0;  // the first free id in the table `records`
    };
    struct CurrentRecord {
        std::int64_t id = 0;
        std::optional<std::string> text;
    };

    void commit();
    void renew_reserve();
    [[nodiscard]] bool has_space_for_reserve() const;
    /// Gives each collection the description that it has in this state.
    void follow_contracts(const ledger::State& state);
    void check_beginning(const chain::ValidBlock& tip, base::Height fork);
    /// Adds the next records.  Returns the height of their block after the last one, and -1 before.
    base::Height copy_first_state(const chain::ValidBlock& tip);
    base::Height add_blocks_above(base::Height height, const chain::ValidBlock& tip);
    /// Returns the height of the newest block that the file and the chain share, or -1.
    base::Height find_fork(const chain::ValidBlock& tip);
    void undo_above(base::Height height);
    void add_block_row(const chain::BlockSummary& block, std::int64_t first_version);
    void add_block(const chain::ExecutedBlock& block);
    void add_transaction(std::int64_t position, const ledger::Receipt& receipt);
    /// `authorship` is null for the changes that no transaction has made.
    void add_changes(std::int64_t position, const ledger::RecordDiff& changes,
                     const ledger::Authorship* authorship = nullptr);
    void add_erasures(std::int64_t position, const ledger::Authorship& authorship);
    Collection& find_or_add_collection(const std::string& name);
    CurrentRecord find_or_add_record(const ledger::RecordKey& key);
    std::optional<std::string> current_text(std::int64_t record);

    std::string log_path_;
    std::uint64_t reserve_bytes_;
    Database database_;
    RecordIndex index_{database_};
    ErasedCellWriter erased_cells_{database_};
    OutdatedWriter outdated_{database_};
    TrailWriter trails_{database_};
    std::map<std::string, Collection> collections_;
    std::optional<std::vector<std::string>>
        contracts_;                 // their records, as they were last followed
    std::set<std::string> hidden_;  // collections whose records are not in the file
    std::int64_t next_version_ = 1;
    std::optional<FirstState> first_state_;
};

}  // namespace read_model
