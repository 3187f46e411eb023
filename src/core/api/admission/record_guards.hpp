// SPDX-License-Identifier: Apache-2.0
// Finds typing mistakes in the records that a transaction writes.  These guards look at its
// execution, so they hold for written actions too.  They are fast enough for the loop.
#pragma once
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "api/admission/doubts.hpp"
#include "api/admission/look_index.hpp"
#include "contract/disclosure.hpp"
#include "engine/view.hpp"
#include "registers/numbers/numbering.hpp"

namespace api {

/// An import says the same about the rows of a whole file.
registers::Sentence describe_jump(const registers::Numbering::Jump& jump);
registers::Sentence describe_look_alike(const std::string& text, const std::string& other,
                                        const std::string& collection);

/// Serves one submission, or all actions of one dry run.
class RecordGuards {
  public:
    /// Prepares for the tables that these actions can write.  The loop must not call it.
    RecordGuards(std::shared_ptr<LookIndex> index, const engine::View& view,
                 const base::Json::Array& actions);
    ~RecordGuards();

    /// `receipt` is that of `actions` on the state `before`.  The identifiers of earlier calls
    /// count as stored, as far as `before` has their records.
    Doubts check(const base::Json::Array& actions, const ledger::Receipt& receipt,
                 const contract::RecordView& before,
                 std::span<const contract::Disclosure> disclosures);
    /// Adds the identifiers that it has checked to the index, because they are pending now.
    void publish() const;

  private:
    struct GuardedTable;
    class Check;

    std::shared_ptr<LookIndex> index_;
    std::map<std::string, std::unique_ptr<const GuardedTable>> tables_;  // by collection
    std::multimap<std::string, ledger::RecordKey> looks_;                // that are not published
};

}  // namespace api
