// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "chain/proof_token.hpp"
#include "chain/snapshot_file.hpp"

namespace chain {

/// The longest encoded offer: a block of the largest size, and 8 MiB for the rest.
inline constexpr std::size_t kSnapshotOfferBytesMax = 24 << 20;
/// The longest base file.  libtorrent needs 4 MiB of memory for each GiB that a torrent states,
/// and base::read_torrent takes the hashes of almost 32 GiB.
inline constexpr std::int64_t kSnapshotBytesMax = std::int64_t{30} << 30;

/// The name of a base file in its torrent.
std::string snapshot_name(base::Height height);

/// What a peer tells a newcomer about its base file.  snapshot_offer.cpp explains the parts.
struct SnapshotOffer {
    struct EarlierBlock {
        BlockToken token;
        RecordProof finality;  // of the record `finality/now` after the block
    };

    SnapshotFile file;
    /// Leads from the trusted block to the record `finality/now` after a final block F.
    Proof proof;
    std::vector<base::Hash> start_path;  // of the trusted block in F's history; empty if it is F
    std::vector<base::Hash> block_path;  // of `block` in F's history
    Block block;                         // the file has the state after this block
    std::vector<EarlierBlock> earlier;   // consecutive; the last one is the parent of `block`
    std::vector<base::Hash> peaks;       // of the history before the first of these
};

/// Returns nullopt if the chain of `tip` cannot prove the file to someone who trusts the block at
/// `start`.  Throws like the archive.  Requires: the file belongs to this chain, and not to block
/// 0.
std::optional<SnapshotOffer> make_snapshot_offer(const ValidBlock& tip, base::Height start,
                                                 const SnapshotFile& file);

/// See SPEC section 9, Snapshots.
std::string encode_snapshot_offer(const SnapshotOffer& offer);
/// Checks only the form.
base::RuleResult<SnapshotOffer> decode_snapshot_offer(std::string_view bytes);

/// An offer whose blocks belong to the final chain.  The file may still be false, so it must be
/// compared with the roots in the header of the block.
class ProvenSnapshot {
  public:
    /// Refuses with `bad_proof`, and with the rules of check_proof.  If `trust` has a pin, the
    /// offer must begin with it.
    static base::RuleResult<ProvenSnapshot> check(SnapshotOffer offer, const NetworkTrust& trust,
                                                  jose::Verifier& verifier);

    [[nodiscard]] const SnapshotFile& file() const { return offer_.file; }
    [[nodiscard]] const BlockToken& token() const { return offer_.block.token; }
    /// The block that the newcomer must pin.  Its chain contains the trusted block.
    [[nodiscard]] const ledger::Checkpoint& pin() const { return pin_; }

    struct Blocks {
        ExecutedBlock last;  // without receipts
        std::vector<BlockSummary> earlier;
    };
    /// Returns all that the validation of later blocks needs besides the state.  Requires: `state`
    /// has the roots in the header of `token`.
    [[nodiscard]] Blocks blocks(const ledger::State& state) const;

  private:
    ProvenSnapshot(SnapshotOffer offer, const ledger::Checkpoint& pin)
        : offer_{std::move(offer)}, pin_{pin} {}

    SnapshotOffer offer_;
    ledger::Checkpoint pin_;
};

}  // namespace chain
