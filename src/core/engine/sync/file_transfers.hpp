// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "engine/consensus/chain_updates.hpp"
#include "engine/peers/connections.hpp"
#include "engine/sync/files.hpp"
#include "engine/sync/sync.hpp"

namespace engine {

/// Handles files of blocks: those that the node downloads, finds on its disk, saves or exports.
class FileTransfers : public Handler {
  public:
    FileTransfers(const Context& context, Connections& connections, ChainUpdates& updates,
                  Files& files, Sync& sync)
        : Handler{context},
          connections_{connections},
          updates_{updates},
          files_{files},
          sync_{sync} {}

    void on(const SegmentsRestored& event);
    /// Requires: ChainUpdates has handled the event.
    void on(const BlockSaved& event);
    void on(const ExportRequested& event);
    void on(const DownloadProgress& event);
    void on(const DownloadFailed& event);
    void on(FileBlock event);
    void on(const FileEnd& event);
    void pauses_changed();
    void tick();
    void describe(View& view) const;

  private:
    void seed(ShareFile file, std::int64_t bytes);
    /// Ends the download without consequences for its peer.
    void cancel_file();
    void refuse_file(const base::Refusal& why);
    void end_failed_file();

    Connections& connections_;
    ChainUpdates& updates_;
    Files& files_;
    Sync& sync_;
    FileCheck file_check_;  // of the download, or of a file from the disk at start
};

}  // namespace engine
