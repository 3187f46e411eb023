// SPDX-License-Identifier: Apache-2.0
#include "contract/origins.hpp"

#include <algorithm>
#include <vector>

namespace contract {

using oisc::PortAnswer;

namespace {

/// Stands between the machine and the ports, and notes where each value is from.
class OriginTracker {
  public:
    explicit OriginTracker(PortHandler& ports) : ports_{ports} {
        arguments_ = read_register(Port::ARGS);
    }

    PortAnswer in(std::int64_t port, Word& value, std::int64_t& gas) {
        const auto answer = ports_.in(port, value, gas);
        if (static_cast<Port>(port) == Port::R && value == 0 && is_missing_)
            value = -std::ssize(missing_);
        return answer;
    }

    PortAnswer out(std::int64_t address, Word v, std::int64_t& gas) {
        const auto before = gas;
        const auto answer = ports_.out(address, v, gas);
        if (gas == before || answer != PortAnswer::ok) return answer;  // registers are free
        const auto port = static_cast<Port>(address);
        const Origin origin{port, read_register(Port::X), v};
        const Word result = read_register(Port::R);
        const bool reads = port == Port::GET || port == Port::FIELD || port == Port::ITEM;
        is_missing_ = reads && result == 0;
        if (is_missing_)
            missing_.push_back(origin);
        else if (reads)
            set_origin(result, origin);
        else if (port == Port::SET || port == Port::UNSET || port == Port::PUSH)
            set_origin(result, find_origin(origin.base));  // a changed copy keeps the name
        return answer;
    }

    [[nodiscard]] std::string explain() const {
        const auto [handle, complaint] = ports_.trap_subject.value();
        if (handle < 0 && handle >= -std::ssize(missing_))
            return describe_missing(missing_.at(static_cast<std::size_t>(-handle - 1)));
        const auto subject = name(find_origin(handle));
        return subject.empty() ? "" : subject + ' ' + complaint;
    }

  private:
    /// The port that has read a value, and its operands.  Port::R stands for none.
    struct Origin {
        Port port = Port::R;
        Word base = 0;
        Word step = 0;
    };

    Word read_register(Port port) {
        Word value = 0;
        std::int64_t gas = 0;
        ports_.in(static_cast<std::int64_t>(port), value, gas);
        return value;
    }

    void set_origin(Word handle, Origin origin) {
        origins_.resize(static_cast<std::size_t>(handle) + 1);  // a new handle is the highest
        origins_.back() = origin;
    }
    [[nodiscard]] Origin find_origin(Word handle) const {
        const auto index = static_cast<std::size_t>(handle);
        return index < origins_.size() ? origins_[index] : Origin{};
    }

    /// The name of a member can be any string.
    [[nodiscard]] std::string spell_member(Word handle) const {
        const std::string& text = *ports_.value(handle)->string();
        if (text.size() > kKeyBytesMax) return "…";
        const bool is_word = !text.empty() && std::ranges::all_of(text, [](char c) {
            return c == '_' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') ||
                   (c >= 'A' && c <= 'Z');
        });
        return is_word ? text : base::quote_json(text);
    }

    /// Returns an empty text for a value that the program has made.  A loop that sets a member and
    /// reads it can make a path of any length, which no record has.
    [[nodiscard]] std::string name(const Origin& origin, int depth = 0) const {
        if (origin.port == Port::R || depth > kDepthMax) return {};
        if (origin.port == Port::GET)
            return *ports_.value(origin.base)->string() + '[' +
                   base::write_json(*ports_.value(origin.step)) + ']';
        if (origin.base == arguments_) return "the argument " + spell_member(origin.step);
        const auto whole = name(find_origin(origin.base), depth + 1);
        if (whole.empty()) return {};
        return origin.port == Port::ITEM ? whole + '[' + std::to_string(origin.step) + ']'
                                         : whole + '.' + spell_member(origin.step);
    }

    [[nodiscard]] std::string describe_missing(const Origin& origin) const {
        if (origin.port == Port::GET || origin.base == arguments_)
            return name(origin) + " does not exist";
        const auto whole = name(find_origin(origin.base));
        if (origin.port == Port::ITEM)
            return (whole.empty() ? "the list" : whole) + " has no item " +
                   std::to_string(origin.step);
        return (whole.empty() ? "the value" : whole) + " has no member " +
               spell_member(origin.step);
    }

    PortHandler& ports_;
    Word arguments_ = 0;
    std::vector<Origin> origins_;  // by handle
    std::vector<Origin> missing_;  // the program gets -1 for the first, and so on
    bool is_missing_ = false;      // R stands for the last of them
};

}  // namespace

std::string explain_trap(oisc::Memory<Word>& memory, std::int64_t entry, std::int64_t gas,
                         PortHandler& ports, std::int64_t pc) {
    OriginTracker tracker{ports};
    const auto end = oisc::run(memory, entry, gas, tracker);
    return end.pc == pc && ports.trap_subject ? tracker.explain() : "";
}

}  // namespace contract
