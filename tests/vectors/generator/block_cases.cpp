// SPDX-License-Identifier: Apache-2.0
#include "block_cases.hpp"

#include <stdexcept>
#include <utility>

namespace vectors {

namespace {

std::vector<std::string> sign_all(Network& net, const std::vector<Sent>& block) {
    std::vector<std::string> entries;
    entries.reserve(block.size());
    for (const auto& sent : block) entries.push_back(net.tx(sent.who, sent.actions));
    return entries;
}

std::string result_of(const ledger::Receipt& receipt) {
    if (receipt.status == contract::Status::trapped) return "trap";
    if (receipt.status != contract::Status::applied) return "failed";
    std::string result;
    for (const auto& event : receipt.events) result += base::write_json(event.data) + ' ';
    return result;
}

}  // namespace

BlockCases::BlockCases(VectorFiles& out, std::string topic, Network net)
    : out_{&out}, topic_{std::move(topic)}, net_{std::move(net)} {
    out.chain_file(topic_, net_.text());
}

BlockCases BlockCases::then(const std::vector<Sent>& block, std::int64_t after) const {
    auto next = *this;
    const auto entries = sign_all(next.net_, block);
    const auto done =
        chain::execute(net_.tip(), {net_.time() + after}, entries, chain::OnFault::stop, cache());
    if (!done) throw std::runtime_error{topic_ + ": " + rule_of(done) + ' ' + done.error().detail};
    for (std::size_t i = 0; i < block.size(); ++i)
        if (const auto result = result_of(done->receipts.at(i)); result != block[i].result)
            out_->report_error(topic_ + ": expected " + block[i].result + ", found " + result);
    next.net_.mine(entries, "founder", after);
    return next;
}

BlockCases BlockCases::accept(const std::string& name, const std::vector<Sent>& block) const {
    try {
        auto next = then(block);
        add_valid_chain(*out_, topic_ + ": " + name, next.net_);
        return next;
    } catch (const std::runtime_error& error) {
        throw std::runtime_error{name + ": " + error.what()};
    }
}

void BlockCases::refuse(const std::string& name, Rule rule, const std::vector<Sent>& block) const {
    auto senders = net_;
    add_next_block(*out_, topic_ + ": " + name, rule, net_, {}, sign_all(senders, block));
}

void BlockCases::expect(const ledger::RecordKey& record, const char* member,
                        const std::string& text) const {
    const auto value = json(net_.tip()->state.get(record).value_or("{}"));
    const auto found = value.find(member) ? base::write_json(*value.find(member)) : "null";
    if (found != text)
        out_->report_error(topic_ + ": " + member + " of " + record.key + " is " + found +
                           ", not " + text);
}

Json action_of(const char* name, std::string_view arguments) {
    return with_member(json(arguments), "action", name);
}

Json with_member(Json object, const char* member, Json value) {
    object.set(member, std::move(value));
    return object;
}

Json::Array numbered_names(const std::string& prefix, int count) {
    Json::Array names;
    for (int i = 0; i < count; ++i) names.emplace_back(prefix + std::to_string(10 + i));
    return names;
}

}  // namespace vectors
