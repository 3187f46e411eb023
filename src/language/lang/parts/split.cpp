// SPDX-License-Identifier: Apache-2.0
#include "lang/parts/split.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/parts.hpp"
#include "lang/parts/source_cuts.hpp"
#include "lang/registers/presentation.hpp"

namespace lang {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns the member of an object, which it first adds if it is missing.
Json& reach_member(Json& object, const std::string& name, const Json& empty = Json::object()) {
    if (object.find(name) == nullptr) object.set(name, empty);
    return *object.find_mutable(name);
}

class DescriptionSplitter {
  public:
    DescriptionSplitter(const Json& payload, const Json::Array& function_parts)
        : payload_{payload}, description_{*payload.find("description")} {
        add_collections();
        for (const Json& function : function_parts) add_function(function);
        for (const char* list : {"views", "forms"}) add_named_items(list);
        add_labels();
        add_rest();
    }

    /// The joined views have the order of the parts, which therefore follows that of the views.
    std::vector<DescriptionPart> finish() && {
        std::vector<DescriptionPart> ordered;
        const auto append = [&](const std::string& table) {
            if (auto found = parts_.extract(table))
                ordered.push_back({table, std::move(found.mapped())});
        };
        for (const char* list : {"views", "forms"})
            for (const Json& item : loose::items_or_none(loose::member_or_null(description_, list)))
                append(find_table(loose::text_or_empty(item, "collection")));
        while (!parts_.empty()) append(std::string{parts_.begin()->first});
        return ordered;
    }

  private:
    using Tables = std::set<std::string>;

    [[nodiscard]] std::string find_table(const std::string& collection) const {
        const auto found = tables_.find(collection);
        return found != tables_.end() ? found->second : "";
    }

    Json& reach_part(const std::string& table) {
        const auto [found, is_new] = parts_.try_emplace(table);
        if (!is_new) return found->second;
        auto shared = Json::object();
        for (const char* name : {"compiler", "utc_offset"})
            if (const Json* value = description_.find(name)) shared.set(name, *value);
        return found->second = Json::object({{"collections", Json::object()},
                                             {"description", std::move(shared)},
                                             {"functions", Json::object()},
                                             {"name", *payload_.find("name")}});
    }

    Json& reach_description(const std::string& table, const std::string& member,
                            const Json& empty = Json::object()) {
        return reach_member(reach_member(reach_part(table), "description"), member, empty);
    }

    void add_collections() {
        const auto& collections = loose::members_or_none(payload_, "collections");
        for (const auto& [name, entry] : collections) {
            tables_.try_emplace(name, entry.find("hidden") != nullptr ? "" : name);
            if (entry.find("certificate") != nullptr)
                for (const char* suffix : {"_certificates", "_logos", "_sites"})
                    tables_[name + suffix] = name;
        }
        for (const auto& [name, entry] : collections) {
            const auto table = find_table(name);
            reach_member(reach_part(table), "collections").set(name, entry);
            for (const auto& subject : {name, "singular:" + name}) subjects_[subject] = {table};
            for (const Json& step :
                 loose::items_or_none(loose::part_or_null(entry, {"rights", "steps"})))
                subjects_[escape_label_name("step:" + loose::text_or_empty(step, "label"))].insert(
                    table);
        }
    }

    void add_function(const Json& function) {
        const auto name = loose::text_or_empty(function, "name");
        const Json& entry = loose::part_or_null(description_, {"actions", name});
        Tables tables;
        if (entry.find("collection") != nullptr)
            tables.insert(find_table(loose::text_or_empty(entry, "collection")));
        else
            for (const auto& collection : loose::list_texts(function, "collections"))
                if (auto table = find_table(collection); !table.empty())
                    tables.insert(std::move(table));
        if (tables.empty()) tables.emplace();
        reach_member(reach_part(*tables.begin()), "functions")
            .set(name, contract::identify_part(function));
        if (!entry.is_null()) reach_description(*tables.begin(), "actions").set(name, entry);
        subjects_[name].merge(tables);
    }

    void add_named_items(const char* list) {
        for (const Json& item : loose::items_or_none(loose::member_or_null(description_, list))) {
            const auto table = find_table(loose::text_or_empty(item, "collection"));
            reach_description(table, list, Json::Array{}).array()->push_back(item);
            subjects_[escape_label_name("view:" + loose::text_or_empty(item, "name"))].insert(
                table);
        }
    }

    [[nodiscard]] Tables find_tables_of_label(std::string name) const {
        constexpr std::string_view kComment = "comment:";
        if (name.starts_with(kComment)) name.erase(0, kComment.size());
        // The text after another colon can have any character.
        if (const auto end = name.find_first_of(".:=");
            end != std::string::npos && name[end] != ':')
            name.resize(end);
        const auto found = subjects_.find(name);
        return found != subjects_.end() ? found->second : Tables{""};
    }

    void add_labels() {
        for (const auto& [language, texts] : loose::members_or_none(description_, "labels"))
            for (const auto& [name, text] : loose::members_or_none(texts))
                for (const auto& table : find_tables_of_label(name))
                    reach_member(reach_description(table, "labels"), language).set(name, text);
    }

    void add_rest() {
        for (const auto& [name, value] : loose::members_or_none(description_))
            if (name == "actions")
                reach_description("", name);
            else if (name != "forms" && name != "labels" && name != "views")
                reach_description("", name, value);
        if (const Json* roles = payload_.find("powerful_roles"))
            reach_part("").set("powerful_roles", *roles);
    }

    const Json& payload_;
    const Json& description_;
    std::map<std::string, std::string> tables_;  // by collection
    std::map<std::string, Tables> subjects_;     // by the beginning of a label's name
    std::map<std::string, Json> parts_;          // by table
};

}  // namespace

ContractParts::ContractParts(const Json& payload, const Json::Array& functions,
                             std::string_view source)
    : function_parts(functions) {
    for (Json& function : function_parts) function.erase("version");
    description_parts = DescriptionSplitter{payload, function_parts}.finish();
    Json::Array description_ids;
    for (const auto& one : description_parts)
        description_ids.emplace_back(contract::identify_part(one.part));
    Json::Array source_ids;
    for (const auto text : cut_source(source))
        source_ids.emplace_back(
            contract::identify_part(source_parts.emplace_back(Json::object({{"source", text}}))));
    token = Json::object({{"name", *payload.find("name")},
                          {"parts", std::move(description_ids)},
                          {"source", *payload.find("source")},
                          {"source_parts", std::move(source_ids)},
                          {"version", *payload.find("version")}});
}

Json::Array ContractParts::list() const {
    auto all = source_parts;
    for (const auto& one : description_parts) all.push_back(one.part);
    all.insert(all.end(), function_parts.begin(), function_parts.end());
    return all;
}

}  // namespace lang
