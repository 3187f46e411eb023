// SPDX-License-Identifier: Apache-2.0
#include "lang/owner_code.hpp"

#include "lang/ownership.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/refusals.hpp"

namespace lang {

using contract::Port;

Operand OwnerCode::cell(std::optional<Operand>& made) {
    if (!made) made = builder_.new_cell();
    return *made;
}

void OwnerCode::call_or_jump(Port port, const Operand& x, const Operand& v, const Operand& label) {
    builder_.append(x, Builder::port(Port::X));
    builder_.append(v, Builder::port(port));
    builder_.append(cell(result_), cell(result_));
    builder_.append(Builder::port(Port::R), cell(result_), label);
}

void OwnerCode::fail(const std::string& message) {
    builder_.append(builder_.handle(message), Builder::port(Port::FAIL));
}

void OwnerCode::require_staff() {
    const auto is_staff = builder_.new_label();
    call_or_jump(Port::SAME, Builder::port(Port::ORGANISATION), builder_.handle(""), is_staff);
    fail(kOnlyStaffRefusal);
    builder_.place(is_staff);
}

void OwnerCode::require_own_key() {
    const auto is_own = builder_.new_label();
    builder_.append(cell(result_), cell(result_));
    builder_.append(Builder::port(Port::HELD), cell(result_), is_own);
    fail(std::string{kOwnKeyNeeded.pattern});
    builder_.place(is_own);
}

void OwnerCode::check_recipient(const Operand& organisation) {
    if (generation_ < 3) return;
    const auto is_unknown = builder_.new_label();
    const auto is_known = builder_.new_label();
    call_or_jump(Port::HASORG, organisation, organisation, is_unknown);
    builder_.jump(is_known);
    builder_.place(is_unknown);
    fail("the new owner is not an organisation, or is suspended");
    builder_.place(is_known);
}

void OwnerCode::check(const Collection& collection, const Operand& key) {
    if (action_.for_any_owner) return;
    if (const auto parties = list_parties(action_, collection); !parties.empty())
        return check_parties(collection, key, parties);
    const auto is_foreign = builder_.new_label();
    const auto is_allowed = builder_.new_label();
    require_staff();
    call_or_jump(Port::GET, builder_.handle(collection.name), key, is_allowed);
    call_or_jump(Port::FIELD, cell(result_), builder_.handle(kOwnerMember), is_foreign);
    call_or_jump(Port::SAME, cell(result_), Builder::port(Port::ORGANISATION), is_foreign);
    builder_.jump(is_allowed);
    builder_.place(is_foreign);
    fail(name_foreign_record(name_record(collection)));
    builder_.place(is_allowed);
}

void OwnerCode::check_parties(const Collection& collection, const Operand& key,
                              const std::vector<std::string>& parties) {
    const auto is_allowed = builder_.new_label();
    require_staff();
    call_or_jump(Port::GET, builder_.handle(collection.name), key, is_allowed);
    builder_.store(cell(record_), Builder::port(Port::R));
    for (const auto& party : parties) {
        const auto* rules = find_rules(collection, party);
        auto names = rules != nullptr ? rules->former_names : std::vector<std::string>{};
        names.push_back(party);
        for (const auto& name : names) {
            const auto is_other = builder_.new_label();
            call_or_jump(Port::FIELD, cell(record_), builder_.handle(name), is_other);
            call_or_jump(Port::SAME, cell(result_), Builder::port(Port::ORGANISATION), is_other);
            builder_.jump(is_allowed);
            builder_.place(is_other);
        }
    }
    const auto noun = name_record(collection);
    fail(parties.size() > 1 ? name_foreign_record(noun)
                            : name_unaddressed_record(noun, parties.front()));
    builder_.place(is_allowed);
}

Operand OwnerCode::set_owner(const Collection& collection, const Operand& key, const Operand& value,
                             bool hands_over) {
    auto owner = Builder::port(Port::ORGANISATION);
    check(collection, key);
    const bool may_be_foreign = action_.for_any_owner || !list_parties(action_, collection).empty();
    if (may_be_foreign) {
        const auto is_new = builder_.new_label();
        const auto has_owner = builder_.new_label();
        call_or_jump(Port::GET, builder_.handle(collection.name), key, is_new);
        call_or_jump(Port::FIELD, cell(result_), builder_.handle(kOwnerMember), is_new);
        builder_.store(cell(owner_), Builder::port(Port::R));
        builder_.jump(has_owner);
        builder_.place(is_new);
        require_staff();
        builder_.store(cell(owner_), owner);
        builder_.place(has_owner);
        owner = cell(owner_);
    }
    if (hands_over) {
        const auto is_chosen = builder_.new_label();
        if (!may_be_foreign) builder_.store(cell(owner_), owner);
        call_or_jump(Port::FIELD, value, builder_.handle(kOwnerMember), is_chosen);
        auto recipient = Builder::port(Port::R);
        if (generation_ >= 3) {  // the present owner may be suspended
            const auto is_other = builder_.new_label();
            builder_.store(cell(recipient_), recipient);
            recipient = cell(recipient_);
            call_or_jump(Port::SAME, recipient, cell(owner_), is_other);
            builder_.jump(is_chosen);
            builder_.place(is_other);
            check_recipient(recipient);
        }
        builder_.store(cell(owner_), recipient);
        builder_.place(is_chosen);
        owner = cell(owner_);
    }
    builder_.append(value, Builder::port(Port::X));
    builder_.append(builder_.handle(kOwnerMember), Builder::port(Port::Y));
    builder_.append(owner, Builder::port(Port::SET));
    return Builder::port(Port::R);
}

}  // namespace lang
