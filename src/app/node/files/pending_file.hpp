// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <condition_variable>
#include <exception>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "disk/disk.hpp"
#include "engine/event.hpp"
#include "store/data_dir.hpp"

namespace node {

/// The file `pending.txt`, which keeps accepted transactions over a crash.
///
/// It has one token in each line, in the order of their arrival.  Lost transactions that were never
/// in a block have the word `lost` in front, so that the node reports them again.  The file can
/// also have transactions that are in a block by now; a start skips them.
///
/// A thread appends the tokens, so the loop never waits for the disk.  All clients that have
/// arrived during one sync share the next one.  Only the loop thread may call these functions.
class PendingFile {
  public:
    /// The root of `disk` is `dir`.
    PendingFile(const store::DataDir& dir, disk::Disk& disk) : dir_{dir}, disk_{disk} {}
    ~PendingFile();
    PendingFile(const PendingFile&) = delete;
    PendingFile& operator=(const PendingFile&) = delete;

    /// Calls `on_transaction` for each transaction in the file.  Nothing is written before.
    void load(const std::function<void(engine::TransactionRestored)>& on_transaction);
    void add(const std::string& token);
    /// Replaces the file by the content of the view if it has grown, or if other transactions are
    /// lost now.  Requires: the blocks of the view are on the disk.
    void update(const std::shared_ptr<const engine::View>& view);
    /// Calls `done` on another thread when all that was added is on the disk.  While the disk is
    /// full, it waits.
    void when_saved(std::function<void()> done);
    /// Begins to write what no client waits for.  Throws if a write has failed.
    void flush();
    /// Replaces the file, and ends the thread.  Returns false if the disk is full.
    bool close(std::shared_ptr<const engine::View> view);

  private:
    struct Group {
        std::shared_ptr<const engine::View> view;  // replaces the file first; may be null
        std::string lines;
        std::vector<std::function<void()>> waiting;
    };
    void replace_with(std::shared_ptr<const engine::View> view);
    void stop();
    void run();
    void write(Group& group);

    const store::DataDir& dir_;
    disk::Disk& disk_;
    std::shared_ptr<const engine::LostList> lost_;  // in the file
    std::size_t added_bytes_ = 0;                   // since it was replaced
    std::size_t added_count_ = 0;

    // For the thread.
    std::unique_ptr<disk::File> file_;
    bool is_disk_full_ = false;

    std::mutex mutex_;
    std::condition_variable changed_;
    Group next_;
    bool is_due_ = false;
    bool is_closing_ = false;
    std::exception_ptr failure_;
    std::thread thread_;
};

}  // namespace node
