// SPDX-License-Identifier: Apache-2.0
#include "contract/origins.hpp"
#include "contract/port_handler.hpp"

namespace contract {

namespace {

constexpr std::int64_t kLoadGas = 20;  // and 1 more for every 8 cells and constants

oisc::Memory<Word> load(const Function& function) {
    const auto& image = function.image;
    oisc::Memory<Word> memory;
    memory.cells.reserve(static_cast<std::size_t>(function.cells));
    memory.cells.assign(image.cells.begin(), image.cells.end());
    memory.cells.resize(static_cast<std::size_t>(function.cells));
    memory.code = image.self_modifying ? 0 : image.code;
    return memory;
}

/// For example "division by zero (DIV, -30)".  `where` is the address or port of the trap.
std::string trap_text(const Function& function, const std::string& reason, std::int64_t where) {
    const PortRow* row = function.ports->find(where);
    return (reason.empty() ? "address outside memory" : reason) + " (" +
           (row == nullptr ? "" : std::string{row->name} + ", ") + std::to_string(where) + ")";
}

std::string name_subject(const Function& function, const Call& call, const RecordView& records,
                         const CallResult& trapped) {
    auto memory = load(function);
    PortHandler ports{function, call, records, memory};
    return explain_trap(memory, function.image.entry, trapped.gas, ports, trapped.pc);
}

template <class Machine>
CallResult run(const Function& function, const Call& call, const RecordView& records,
               const Machine& machine) {
    const auto& image = function.image;
    CallResult result;
    std::int64_t gas = call.gas;
    const auto constants = static_cast<std::int64_t>(image.constants.size());
    if (!pay(kLoadGas + ((function.cells + constants + 7) / 8), gas))
        return {Status::out_of_gas, call.gas, image.entry, {}, {}, {}, {}};
    auto memory = load(function);
    PortHandler ports{function, call, records, memory};
    const auto run = machine(memory, image.entry, gas, ports);
    result.pc = run.pc;
    result.has_read_block = ports.has_read_block;
    result.gas = call.gas - gas;
    switch (run.halt) {
        case oisc::Halt::done:
            result.pc = 0;
            result.events = std::move(ports.events);
            result.diff = std::move(ports.diff);
            result.erasures = std::move(ports.erasures);
            break;
        case oisc::Halt::refused:
            result.status = Status::refused;
            result.message = std::move(ports.message);
            break;
        case oisc::Halt::out_of_gas:
            result.status = Status::out_of_gas;
            result.gas = call.gas;
            break;
        case oisc::Halt::trapped:
            result.status = Status::trapped;
            if (ports.trap_subject) result.trap = name_subject(function, call, records, result);
            if (result.trap.empty())
                result.trap = trap_text(function, ports.trap_reason, run.where);
            break;
    }
    return result;
}

}  // namespace

CallResult call(const Function& function, const Call& call, const RecordView& records) {
    return run(function, call, records,
               [](oisc::Memory<Word>& memory, std::int64_t entry, std::int64_t& gas,
                  PortHandler& ports) { return oisc::run(memory, entry, gas, ports); });
}

CallResult call(const Function& function, const Call& call, const RecordView& records,
                const Interpreter& interpreter) {
    return run(function, call, records, interpreter);
}

}  // namespace contract
