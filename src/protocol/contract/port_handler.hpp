// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "contract/contract.hpp"
#include "contract/formats.hpp"
#include "contract/ports.hpp"
#include "contract/values.hpp"
#include "oisc/machine.hpp"

namespace contract {

using Word = std::int64_t;

inline constexpr std::size_t kStackMax = 1'024;  // words
inline constexpr std::size_t kEventsMax = 64;
inline constexpr std::size_t kMessageBytesMax = 256;
/// Limit for values that a program builds, stores or emits.  Receipts, proofs and API responses
/// contain such values and must stay within base::kJsonDepthMax, because our parser refuses more.
inline constexpr int kDepthMax = 24;

/// Executes the ports during one call.  The arguments of the constructor must outlive it.
class PortHandler {
  public:
    PortHandler(const Function& function, const Call& call, const RecordView& records,
                oisc::Memory<Word>& memory);
    PortHandler(const PortHandler&) = delete;
    PortHandler& operator=(const PortHandler&) = delete;

    /// `in` and `out` handle the registers themselves, without a look at the list of ports: they
    /// cost nothing, and about every second instruction accesses one.
    oisc::PortAnswer in(std::int64_t port, Word& value, std::int64_t& gas) {
        switch (static_cast<Port>(port)) {
            case Port::R: value = r_; return oisc::PortAnswer::ok;
            case Port::X: value = x_; return oisc::PortAnswer::ok;
            case Port::Y: value = y_; return oisc::PortAnswer::ok;
            case Port::PTR: value = pointer_; return oisc::PortAnswer::ok;
            case Port::MEM:
                if (!in_memory(0)) return trap("PTR is outside memory");
                value = memory_.cells[static_cast<std::size_t>(pointer_)];
                return oisc::PortAnswer::ok;
            case Port::STK:
                if (stack_.empty()) return trap("the stack is empty");
                value = stack_.back();
                stack_.pop_back();
                return oisc::PortAnswer::ok;
            case Port::ARGS: value = args_; return oisc::PortAnswer::ok;
            case Port::CALLER: value = caller_; return oisc::PortAnswer::ok;
            case Port::ORGANISATION:
                if (organisation_ == 0) return read(port, value, gas);  // the list lacks the port
                value = organisation_;
                return oisc::PortAnswer::ok;
            case Port::HELD:
                if (function_.ports->find(Port::HELD) == nullptr) return read(port, value, gas);
                value = call_.is_key_held ? 1 : 0;
                return oisc::PortAnswer::ok;
            case Port::HEIGHT: return read_block(call_.height.value, value);
            case Port::TIME: return read_block(call_.time.seconds, value);
            default: return read(port, value, gas);
        }
    }
    oisc::PortAnswer out(std::int64_t port, Word v, std::int64_t& gas) {
        switch (static_cast<Port>(port)) {
            case Port::X: x_ = v; return oisc::PortAnswer::ok;
            case Port::Y: y_ = v; return oisc::PortAnswer::ok;
            case Port::PTR: pointer_ = v; return oisc::PortAnswer::ok;
            case Port::JMP: return oisc::PortAnswer::jump;
            case Port::MEM:
                if (!in_memory(memory_.code)) return trap("PTR is outside writable memory");
                memory_.store(pointer_, v);
                return oisc::PortAnswer::ok;
            case Port::STK:
                if (stack_.size() >= kStackMax) return trap("the stack is full");
                stack_.push_back(v);
                return oisc::PortAnswer::ok;
            default: return write(port, v, gas);
        }
    }

    /// The value of a handle, or null if the handle is invalid.
    [[nodiscard]] const base::Json* value(Word handle) const;

    std::string message;      // the reason, if the program refused the call
    std::string trap_reason;  // empty unless a port trapped
    /// The handle of the value that has caused the trap, and a text such as "is not a string".
    std::optional<std::pair<Word, const char*>> trap_subject;
    std::vector<Event> events;
    RecordDiff diff;
    std::vector<Erasure> erasures;
    bool has_read_block = false;  // the program has read HEIGHT or TIME

  private:
    oisc::PortAnswer read_block(Word property, Word& value) {
        has_read_block = true;
        value = property;
        return oisc::PortAnswer::ok;
    }
    [[nodiscard]] std::int64_t count_bytes(ChargedBytes charged, Word v) const;
    [[nodiscard]] bool in_memory(std::int64_t first) const {
        return pointer_ >= first && static_cast<std::size_t>(pointer_) < memory_.cells.size();
    }
    oisc::PortAnswer trap(std::string reason);
    oisc::PortAnswer trap_on(Word handle, const char* complaint, const char* noun = "the value ");
    oisc::PortAnswer read(std::int64_t port, Word& value, std::int64_t& gas);
    oisc::PortAnswer write(std::int64_t port, Word v, std::int64_t& gas);
    oisc::PortAnswer run_port(const PortRow& row, Word v, std::int64_t& gas);

    // Each of these sets R.
    oisc::PortAnswer set_result(Word word);
    /// Traps if the handle is 0, which means that the call has too many values.
    oisc::PortAnswer set_result_handle(Word handle);
    oisc::PortAnswer set_result_value(base::Json value);
    /// For arrays and objects.  Traps if the value is nested too deeply.
    oisc::PortAnswer set_result_container(base::Json value);

    oisc::PortAnswer divide(Port port, Word v);
    oisc::PortAnswer scale(Word v);
    oisc::PortAnswer shift(Port port, Word v);

    // The effects of ports on values.  `v` is the word that the program wrote to the port.
    /// Each of these traps and returns null if the handle is invalid or the value is no string.
    const base::Json* find_value(Word v);
    const std::string* find_string(Word v);
    oisc::PortAnswer get_member(Word v);
    oisc::PortAnswer get_item(Word v);
    oisc::PortAnswer get_length(Word v);
    oisc::PortAnswer get_integer(Word v);
    oisc::PortAnswer get_boolean(Word v);
    oisc::PortAnswer make_integer(Word v);
    oisc::PortAnswer compare(Word v);
    oisc::PortAnswer set_member(Word v);
    oisc::PortAnswer remove_member(Word v);
    oisc::PortAnswer read_quantity(Port port, Word v);
    oisc::PortAnswer make_quantity(Port port, Word v);
    oisc::PortAnswer read_instant(Word v);
    oisc::PortAnswer make_instant(Word v);
    oisc::PortAnswer make_key(Word v);
    oisc::PortAnswer append_item(Word v);
    oisc::PortAnswer concatenate(Word v);
    oisc::PortAnswer slice(Word count);
    oisc::PortAnswer write_json(Word v);
    oisc::PortAnswer hash(Word v);
    oisc::PortAnswer check_role(Word v);
    oisc::PortAnswer check_wallet(Word v);
    oisc::PortAnswer check_organisation(Word v);
    oisc::PortAnswer emit(Word v);
    oisc::PortAnswer refuse(Word v);

    [[nodiscard]] std::optional<std::string_view> find_record() const;
    oisc::PortAnswer access_record(const PortRow& row, Word v, std::int64_t& gas);
    oisc::PortAnswer get_record(const PortRow& row, std::string_view text, std::int64_t& gas);
    oisc::PortAnswer put_record(Word v);
    oisc::PortAnswer erase_earlier_values(Word v);

    const Function& function_;
    const Call& call_;
    const RecordView& records_;  // as they were before the call
    oisc::Memory<Word>& memory_;
    base::Json caller_text_;
    base::Json organisation_text_;
    Values values_;
    RecordKey record_key_;  // of the current access; as a member, its strings keep their memory
    std::vector<Word> stack_;
    Word r_ = 0;
    Word x_ = 0;
    Word y_ = 0;
    Word pointer_ = 0;
    Word args_ = 0;
    Word caller_ = 0;
    Word organisation_ = 0;
};

/// Subtracts the price from `gas`.  If there is not enough, it subtracts nothing and returns false.
inline bool pay(std::int64_t price, std::int64_t& gas) {
    if (gas < price) return false;
    gas -= price;
    return true;
}

/// Runs the machine from `entry`, as oisc::run does.  The workbench uses one that records each
/// step.
using Interpreter = std::function<oisc::RunResult(oisc::Memory<Word>& memory, std::int64_t entry,
                                                  std::int64_t& gas, PortHandler& ports)>;
/// Like call() in contract.hpp, but with this interpreter.
CallResult call(const Function& function, const Call& call, const RecordView& records,
                const Interpreter& interpreter);

}  // namespace contract
