// SPDX-License-Identifier: Apache-2.0
// Programs access everything outside their memory through ports: they move words to them and from
// them.  A word is a number or the handle of a JSON value.  Handles 1 to n are the constants of the
// image; then follow the action, the id of the caller and the results of ports.  Values never
// change during a call, so a member of an object is a pointer into the object and needs no copy.
// Handle 0 means "no value".  A program therefore tests for a missing value as it tests for false:
// with the branch of the machine's only instruction.
//
// What a port does depends only on the arguments of the call and the records before it, so all
// nodes get the same result.  A port charges its price before its effect, and the price grows with
// the bytes that the port reads or copies, so a call cannot cost a node more than it pays for.
// Changes of records are collected in a diff, which is dropped unless the call succeeds.
//
// This file contains the arithmetic and selects the function for each port.  port_values.cpp
// contains the ports for values, port_records.cpp those for records.
#include "contract/port_handler.hpp"

#include <algorithm>
#include <limits>

namespace contract {

using base::Json;
using oisc::PortAnswer;

namespace {

constexpr const char* kOverflow = "the result does not fit into 64 bits";

std::uint64_t bits(Word word) { return static_cast<std::uint64_t>(word); }

}  // namespace

PortHandler::PortHandler(const Function& function, const Call& call, const RecordView& records,
                         oisc::Memory<Word>& memory)
    : function_{function},
      call_{call},
      records_{records},
      memory_{memory},
      caller_text_{base::text(call.caller)},
      organisation_text_{call.organisation},
      values_{function.image.constants},
      args_{values_.add_reference(*call.action)},
      caller_{values_.add_reference(caller_text_)},
      organisation_{function.ports->find(Port::ORGANISATION)
                        ? values_.add_reference(organisation_text_)
                        : 0} {}

std::int64_t PortHandler::count_bytes(ChargedBytes charged, Word v) const {
    const auto size = [&](Word handle) {
        const Json* value = values_.find(handle);
        return value == nullptr ? 0 : size_of(*value);
    };
    const auto written = [&](Word handle) {
        const Json* value = values_.find(handle);
        return value == nullptr ? 0 : std::max(size_of(*value), text_length(*value));
    };
    const auto text = [&](Word handle) {
        const std::string* string = values_.find_string(handle);
        return string == nullptr ? 0 : static_cast<std::int64_t>(string->size());
    };
    switch (charged) {
        case ChargedBytes::none:
        case ChargedBytes::written_record: return 0;  // get_record charges these
        case ChargedBytes::text_v: return text(v);
        case ChargedBytes::text_x: return text(x_);
        case ChargedBytes::size_xv: return size(x_) + size(v);
        case ChargedBytes::size_xv_text_y: return size(x_) + size(v) + text(y_);
        case ChargedBytes::written_v: return written(v);
        case ChargedBytes::written_v_text_x: return written(v) + text(x_);
    }
    return 0;
}

PortAnswer PortHandler::trap(std::string reason) {
    trap_reason = std::move(reason);
    return PortAnswer::trapped;
}
PortAnswer PortHandler::trap_on(Word handle, const char* complaint, const char* noun) {
    trap_subject = {handle, complaint};
    return trap(std::string{noun} + complaint);
}
PortAnswer PortHandler::set_result(Word word) {
    r_ = word;
    return PortAnswer::ok;
}
PortAnswer PortHandler::set_result_handle(Word handle) {
    if (handle == 0)
        return trap("the call makes more than 4096 values, or more than 1 MiB of them");
    return set_result(handle);
}
PortAnswer PortHandler::set_result_value(Json value) {
    return set_result_handle(values_.add(std::move(value)));
}

const base::Json* PortHandler::value(Word handle) const { return values_.find(handle); }

PortAnswer PortHandler::read(std::int64_t port, Word& value, std::int64_t& gas) {
    const PortRow* row = function_.ports->find(port);
    if (row == nullptr) return trap("this port does not exist");
    if (!row->readable()) return trap("this port cannot be read");
    if (!pay(row->price.fixed, gas)) return PortAnswer::out_of_gas;
    const auto answer = run_port(*row, 0, gas);
    value = r_;
    return answer;
}

PortAnswer PortHandler::write(std::int64_t port, Word v, std::int64_t& gas) {
    const PortRow* row = function_.ports->find(port);
    if (row == nullptr) return trap("this port does not exist");
    if (!row->writable()) return trap("this port cannot be written");
    const auto& price = row->price;
    if (!pay(price.fixed + price.of_bytes(count_bytes(price.charged_bytes, v)), gas))
        return PortAnswer::out_of_gas;
    return run_port(*row, v, gas);
}

/// Executes a port whose price is paid.  The switch has no `default`, so that a port without an
/// implementation does not compile.
PortAnswer PortHandler::run_port(const PortRow& row, Word v, std::int64_t& gas) {
    Word result = 0;
    bool overflow = false;
    switch (row.port) {
        case Port::ADD: overflow = __builtin_add_overflow(x_, v, &result); break;
        case Port::SUB: overflow = __builtin_sub_overflow(x_, v, &result); break;
        case Port::MUL: overflow = __builtin_mul_overflow(x_, v, &result); break;
        case Port::DIV:
        case Port::MOD: return divide(row.port, v);
        case Port::LT: return set_result(x_ < v ? 1 : 0);
        case Port::EQ: return set_result(x_ == v ? 1 : 0);
        case Port::AND: return set_result(static_cast<Word>(bits(x_) & bits(v)));
        case Port::OR: return set_result(static_cast<Word>(bits(x_) | bits(v)));
        case Port::XOR: return set_result(static_cast<Word>(bits(x_) ^ bits(v)));
        case Port::SHL:
        case Port::SHR: return shift(row.port, v);
        case Port::NEW: return set_result_value(Json::object());
        case Port::LIST: return set_result_value(Json{Json::Array()});
        case Port::FIELD: return get_member(v);
        case Port::ITEM: return get_item(v);
        case Port::LEN: return get_length(v);
        case Port::INT: return get_integer(v);
        case Port::BOOL: return get_boolean(v);
        case Port::MKINT: return make_integer(v);
        case Port::MKBOOL: return set_result_value(Json{v > 0});
        case Port::SAME: return compare(v);
        case Port::SET: return set_member(v);
        case Port::UNSET: return remove_member(v);
        case Port::DATE:
        case Port::DECIMAL: return read_quantity(row.port, v);
        case Port::MKDATE:
        case Port::MKDECIMAL: return make_quantity(row.port, v);
        case Port::INSTANT: return read_instant(v);
        case Port::MKINSTANT: return make_instant(v);
        case Port::SCALE: return scale(v);
        case Port::KEY: return make_key(v);
        case Port::PUSH: return append_item(v);
        case Port::CAT: return concatenate(v);
        case Port::SLICE: return slice(v);
        case Port::TEXT: return write_json(v);
        case Port::SHA256: return hash(v);
        case Port::GET:
        case Port::PUT:
        case Port::HAS:
        case Port::ERASE:
        case Port::DEL: return access_record(row, v, gas);
        case Port::ROLE: return check_role(v);
        case Port::WALLET: return check_wallet(v);
        case Port::HASORG: return check_organisation(v);
        case Port::EMIT: return emit(v);
        case Port::FAIL: return refuse(v);
        case Port::R:
        case Port::X:
        case Port::Y:
        case Port::PTR:
        case Port::MEM:
        case Port::JMP:
        case Port::STK:
        case Port::ARGS:
        case Port::CALLER:
        case Port::ORGANISATION:
        case Port::HELD:
        case Port::HEIGHT:
        case Port::TIME: return trap("this port does not exist");  // `in` and `out` handle these
    }
    return overflow ? trap(kOverflow) : set_result(result);
}

PortAnswer PortHandler::divide(Port port, Word v) {
    if (v == 0) return trap("division by zero");
    if (v == -1 && x_ == std::numeric_limits<Word>::min()) return trap(kOverflow);
    return set_result(port == Port::DIV ? x_ / v : x_ % v);
}

PortAnswer PortHandler::scale(Word v) {
    if (const auto result = scale_rounded(x_, y_, v)) return set_result(*result);
    return trap(v == 0 ? "division by zero" : kOverflow);
}

PortAnswer PortHandler::shift(Port port, Word v) {
    if (v < 0 || v > 63) return trap("the number of bits to shift is not from 0 to 63");
    return set_result(
        static_cast<Word>(port == Port::SHL ? bits(x_) << bits(v) : bits(x_) >> bits(v)));
}

}  // namespace contract
