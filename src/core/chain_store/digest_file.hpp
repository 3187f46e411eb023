// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string_view>

#include "chain_store/derived_file.hpp"
#include "hash_index/index.hpp"
#include "ledger/private_values/digest_index.hpp"

namespace chain_store {

/// The file `digests` has the entries that each block has changed in the ledger::DigestIndex.  The
/// runs `digests-FIRST-LAST` say where the newest entry of each key is, except for the last part of
/// the file, which a start reads again.  One thread may call it.  It throws ledger::DamagedFile.
class DigestFile {
  public:
    static constexpr std::string_view kName = "digests";

    explicit DigestFile(const StoreFolder& folder);

    /// Takes the result of DigestIndex::encode_last_block.
    FileRange append(std::string_view entries);
    /// Lets `committed` have the entries up to this size of the file.
    void commit(std::uint64_t size);
    [[nodiscard]] ledger::DigestIndex committed() const;

    [[nodiscard]] DerivedFile& file() { return *file_; }
    /// See hash_index::Index.
    bool check_next_part() { return index_.check_next_part(); }

  private:
    std::shared_ptr<DerivedFile> file_;
    hash_index::Index index_;
    std::uint64_t indexed_bytes_ = 0;
};

}  // namespace chain_store
