// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "ledger/checked_bytes.hpp"

namespace ledger {

/// What has changed since a base: a file, followed by steps that are only in memory.  A step is
/// what one block appends.  The log is immutable, and copying it takes constant time.
///
/// Competing blocks have different steps at the same offset, and each branch reads its own.  So all
/// offsets are known before a block is final, and saving it appends its step unchanged.
class StateLog {
  public:
    StateLog() = default;
    explicit StateLog(CheckedBytes file) : file_{std::move(file)} {}

    [[nodiscard]] StateLog with(std::shared_ptr<const std::string> step) const;
    [[nodiscard]] std::uint64_t size() const;
    [[nodiscard]] const CheckedBytes& file() const { return file_; }
    /// Returns null if the whole log is in the file.
    [[nodiscard]] std::shared_ptr<const std::string> last_step() const;

  private:
    friend class LogReader;
    struct Step;

    CheckedBytes file_;
    std::shared_ptr<const Step> last_;
};

/// Reads a log for one thread.  Finding a step in memory takes logarithmic time.  The search begins
/// at the previous result, because a path down a tree leads to ever older steps.
class LogReader {
  public:
    /// Requires: the log outlives the reader and the bytes that it returns.
    explicit LogReader(const StateLog& log) : log_{&log} {}

    /// Throws DamagedFile.
    [[nodiscard]] std::string_view read(std::uint64_t offset, std::uint64_t count) {
        return offset < log_->file_.size() ? log_->file_.read(offset, count)
                                           : read_memory(offset, count);
    }
    [[noreturn]] void report_damage() const { log_->file_.report_damage(); }

  private:
    std::string_view read_memory(std::uint64_t offset, std::uint64_t count);

    const StateLog* log_;
    const StateLog::Step* step_ = nullptr;
};

/// Collects the next step of a log.
class StepWriter {
  public:
    StepWriter(const StateLog& log, std::size_t expected_bytes) : begin_{log.size()} {
        bytes_.reserve(expected_bytes);
    }

    /// The offset in the log at which the next bytes will lie.
    [[nodiscard]] std::uint64_t offset() const { return begin_ + bytes_.size(); }
    /// Returns the offset of the structure.
    std::uint64_t append(const auto& value) {
        bytes_ += stored_bytes(value);
        return offset() - sizeof value;
    }
    std::uint64_t append_record(const StoredRecord& record) {
        record.append_to(bytes_);
        return offset() - record.size();
    }
    /// Returns a copy without spare capacity.
    [[nodiscard]] std::shared_ptr<const std::string> finish() const {
        return std::make_shared<const std::string>(bytes_);
    }

  private:
    std::uint64_t begin_;
    std::string bytes_;
};

}  // namespace ledger
