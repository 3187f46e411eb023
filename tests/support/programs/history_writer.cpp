// SPDX-License-Identifier: Apache-2.0
// jotchain_history_writer HOME [receipts|segment] writes a data directory with 62 blocks in
// segments of 16, and with a base at block 40 or shortly before.  Each block from 3 to 50 changes
// notes/k.  The last block is an hour old, so that nodes believe their clocks.
//
// With a second argument, the witness makes an invalid block final: block 21 has a wrong
// `receipts_root`, or block 45 a wrong `segment`.  A node serves this chain, because it does not
// validate saved blocks again.
#include <ctime>
#include <string_view>

#include "chain/test_network.hpp"
#include "chain_store/chain_store.hpp"
#include "store/system_disk.hpp"

namespace {

class HistoryWriter {
  public:
    HistoryWriter(const std::string& home, std::string_view fault) : disk_{home}, fault_{fault} {
        disk::replace_file(disk_, "registration_blocks.txt",
                           tip_->text_at({0}) + tip_->text_at({1}) + tip_->text_at({2}));
    }

    /// Mines up to block `last`, and saves up to block `final`.
    void extend(std::int64_t last, std::int64_t final, const chain_store::StoreOptions& options) {
        chain_store::ChainStore store{disk_, "", net_.chain->genesis(), options};
        if (auto saved = store.take_saved()) tip_ = std::move(saved);
        while (store.next_to_replay()) continue;
        while (tip_->height().value < last) {
            mine();
            store.append(tip_->content);
            if (tip_->height().value == final) store.save(tip_);
        }
        while (store.due_base_bytes()) store.write_base_step();
    }

  private:
    void mine() {
        const auto height = tip_->height().next().value;
        std::vector<std::string> entries;
        if (height % tip_->params().checkpoint_interval == 1)
            entries.push_back(net_.vote("founder", *tip_));
        if (height <= 50)
            entries.push_back(net_.tx("bob", height - 2, {chain::note(std::to_string(height))}));
        const base::Time now{std::time(nullptr)};
        const auto gap = height == 62 ? now.seconds - 3'600 - tip_->header().iat.seconds : 1;
        tip_ = *chain::validate_block(tip_, net_.block_on(tip_, entries, "founder", gap), now,
                                      net_.cache);
        auto header = tip_->header();
        if (fault_ == "receipts" && height == 21)
            header.receipts_root = {};
        else if (fault_ == "segment" && height == 45)
            header.segment = base::TorrentId{base::sha256("no segment")};
        else
            return;
        replace_tip(net_.make_block(header, entries, "founder"));
    }

    /// Treats the block as valid, with the results of the tip.
    void replace_tip(const chain::Block& block) {
        const auto parent = tip_->parent;
        chain::BlockSummary summary = *tip_;
        summary.token = block.token;
        summary.history = parent->history;
        summary.history.append(base::view(block.token.id.hash));
        summary.segments.bytes =
            chain::segment_position(block, parent.get(), parent->params()).bytes;
        auto body = std::make_shared<chain::BlockBody>(*tip_->body);
        body->content = block;
        tip_ = std::make_shared<chain::ValidBlock>(chain::ExecutedBlock{summary, body}, parent,
                                                   tip_->state);
    }

    store::SystemDisk disk_;
    std::string_view fault_;
    chain::TestNetwork net_{{.segment_blocks_max = 16}};
    chain::ValidBlockPtr tip_ = net_.chain->tip();
};

}  // namespace

int main(int argc, char** argv) {
    if (argc < 2) return 2;
    HistoryWriter writer{argv[1], argc > 2 ? argv[2] : ""};
    writer.extend(40, 40, {.base_changes = 1});
    writer.extend(62, 56, {});
}
