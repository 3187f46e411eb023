// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/part_registration.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contract/role_limit.hpp"
#include "ledger/contracts/part_uploads.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/contracts/uploads.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;
using contract::PartKind;

namespace {

Refusal refuse_parts(std::string why) { return {Fault::bad_contract, std::move(why)}; }

class PartRegistration {
  public:
    PartRegistration(const SignedPayload& token, ContractChange& change, const TxContext& context,
                     Overlay& changes)
        : payload_{token.payload},
          author_{base::text(token.author)},
          change_{change},
          context_{context},
          changes_{changes} {}

    base::RuleResult<void> run() {
        if (const auto stored = store_source(); !stored) return stored;
        const auto ids = strings_in(payload_.find("parts"));
        change_.release_parts(ids);
        for (const auto& id : ids) {
            const Json* kept = change_.find_kept_part(id);
            if (auto added = kept != nullptr ? count_part(*kept, id) : store_part(id); !added)
                return added;
        }
        if (functions_.empty()) return refuse_parts("it has no function");
        std::vector<std::string> names;
        for (const auto& [name, id] : functions_) {
            names.push_back(name);
            if (change_.keeps_function(name, id)) continue;
            if (const auto stored = store_function(name, id); !stored) return stored;
        }
        change_.retire_functions(names);
        return {};
    }

  private:
    base::RuleResult<Json> take(PartKind kind, const std::string& id) {
        auto upload = find_uploaded_part(changes_, author_, id);
        if (!upload || contract::classify_part(upload->part) != kind ||
            context_.time.seconds - upload->iat.seconds > kUploadSeconds)
            return Refusal{Fault::missing_upload, id};
        delete_uploaded_part(author_, id, changes_);
        taken_bytes_ += upload->bytes;
        if (taken_bytes_ > contract::kTakenBytesMax)
            return refuse_parts("its new parts have more than 16 MiB");
        return std::move(upload->part);
    }

    base::RuleResult<void> store_source() {
        std::string source;
        for (const auto& id : strings_in(payload_.find("source_parts"))) {
            const auto key = source_part_key(id);
            if (!changes_.get(key)) {
                const auto part = take(PartKind::source, id);
                if (!part) return part.error();
                changes_.put(key, *part);
            }
            source += *base::parse_json(changes_.get(key).value())->find("source")->string();
            if (source.size() > contract::kPartedSourceBytesMax)
                return refuse_parts("its source has more than 1 MiB");
        }
        const auto& id = *payload_.find("source")->string();
        if (base::hex(base::sha256(source)) != id)
            return refuse_parts("its source parts give another source");
        if (!changes_.get(source_key(id)))
            changes_.put(source_key(id), Json::object({{"parts", *payload_.find("source_parts")}}));
        return {};
    }

    base::RuleResult<void> store_part(const std::string& id) {
        auto part = take(PartKind::description, id);
        if (!part) return part.error();
        if (*part->find("name") != *payload_.find("name"))
            return refuse_parts("the part " + id + " belongs to another contract");
        part->set("height", context_.height.value);
        changes_.put(description_part_key(id), *part);
        if (const auto counted = count_part(*part, id); !counted) return counted;
        for (const auto& role : strings_in(part->find("powerful_roles")))
            mark_role_of_organisations(changes_, role);
        return change_.claim_collections(*part, id);
    }

    /// Compares a description part with those before it.  Requires: its record exists.
    base::RuleResult<void> count_part(const Json& part, const std::string& id) {
        for (const auto& collection : *part.find("collections")->members())
            if (!collections_.insert(collection.name).second)
                return refuse_parts("two parts have the collection " + collection.name);
        for (const auto& [name, function] : *part.find("functions")->members())
            if (!functions_.emplace(name, *function.string()).second)
                return refuse_parts("two parts have the function " + name);
        for (auto& role : strings_in(part.find("powerful_roles"))) roles_.insert(std::move(role));
        described_bytes_ += changes_.get(description_part_key(id)).value().size();
        if (collections_.size() > contract::kPartedCollectionsMax)
            return refuse_parts("it has more than 256 collections");
        if (functions_.size() > contract::kPartedFunctionsMax)
            return refuse_parts("it has more than 1,024 functions");
        if (described_bytes_ > contract::kPartedDescriptionBytesMax)
            return refuse_parts("its description has more than 4 MiB");
        if (!contract::kManyRoles.allows(roles_)) return refuse_parts("it has too many roles");
        return {};
    }

    base::RuleResult<void> store_function(const std::string& name, const std::string& id) {
        auto function = take(PartKind::function, id);
        if (!function) return function.error();
        if (*function->find("name") != Json{name})
            return refuse_parts("the part " + id + " is not the function " + name);
        function->set("token", id);
        function->set("version", *payload_.find("version"));
        return change_.put_function(std::move(*function), *payload_.find("source"));
    }

    const Json& payload_;
    std::string author_;
    ContractChange& change_;
    const TxContext& context_;
    Overlay& changes_;
    std::size_t taken_bytes_ = 0;
    // These are about the description parts so far.
    std::size_t described_bytes_ = 0;
    std::set<std::string> collections_;
    std::map<std::string, std::string> functions_;  // the ids of their parts, by name
    std::set<std::string> roles_;
};

}  // namespace

base::RuleResult<void> register_parts(const SignedPayload& token, ContractChange& change,
                                      const TxContext& context, Overlay& changes) {
    return PartRegistration{token, change, context, changes}.run();
}

}  // namespace ledger
