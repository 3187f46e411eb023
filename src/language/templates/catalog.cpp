// SPDX-License-Identifier: Apache-2.0
#include "templates/catalog.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <tuple>

#include "base/loose_json.hpp"
#include "templates/built_in_files.hpp"
#include "templates/patch.hpp"

namespace templates {

using base::Json;

namespace {

// The files are part of the program, so a mistake in them is a bug, which the tests find.

Json::Array read_manifest_list(const Json& object, std::string_view name) {
    const Json* list = object.find(name);
    return list != nullptr ? *list->array() : Json::Array{};
}

std::vector<std::string> read_manifest_texts(const Json& object, std::string_view name) {
    std::vector<std::string> texts;
    for (const Json& item : read_manifest_list(object, name)) texts.push_back(*item.string());
    return texts;
}

KnownFault read_known_fault(const Json& listed) {
    KnownFault fault{read_manifest_texts(listed, "functions"),
                     base::loose::number_or(listed, "version", 0),
                     *listed.find("notice")->string()};
    for (const Json& pair : read_manifest_list(listed, "replacements"))
        fault.replacements.push_back(
            {*pair.array()->at(0).string(), *pair.array()->at(1).string()});
    return fault;
}

/// The newest patch applies to the present source, and each other one to the result of the next.
std::vector<Upgrade> read_upgrades(const Json& manifest, const SourceFile& present) {
    std::vector<Upgrade> upgrades;
    for (const Json& upgrade : read_manifest_list(manifest, "upgrades") | std::views::reverse) {
        auto source = apply_patch(upgrades.empty() ? present.text : upgrades.back().earlier_source,
                                  built_in_files().at(*upgrade.find("patch")->string()));
        upgrades.push_back({std::move(source).value_or(""), *upgrade.find("kept_action")->string(),
                            *upgrade.find("new_action")->string(),
                            *upgrade.find("notice")->string()});
    }
    std::ranges::reverse(upgrades);
    return upgrades;
}

BuiltIn read_manifest(const std::string& name, const Json& manifest) {
    BuiltIn result{name, *manifest.find("title"), *manifest.find("summary")};
    for (const auto& path : read_manifest_texts(manifest, "sources"))
        result.sources.push_back({path, built_in_files().at(path)});
    for (const Json& table : read_manifest_list(manifest, "sample"))
        result.sample.push_back(
            {*table.find("action")->string(), *table.find("noun")->string(),
             built_in_files().at(name + "/sample/" + *table.find("file")->string()),
             base::loose::text_or_empty(table, "wallet"),
             base::loose::text_or_empty(table, "organisation")});
    result.clerk_roles = read_manifest_texts(manifest, "clerk_roles");
    result.node_roles = read_manifest_texts(manifest, "node_roles");
    result.recognised_by = read_manifest_texts(manifest, "recognised_by");
    for (const Json& fault : read_manifest_list(manifest, "faults"))
        result.faults.push_back(read_known_fault(fault));
    if (!result.sources.empty()) result.upgrades = read_upgrades(manifest, result.sources.front());
    result.withheld_roles = read_manifest_texts(manifest, "withheld_roles");
    result.is_retired = base::loose::member_or_null(manifest, "retired") == Json{true};
    return result;
}

struct TemplateCatalog {
    std::vector<BuiltIn> templates;
    std::map<std::string, Word, std::less<>> words;
    std::vector<std::string> person_words;

    TemplateCatalog() {
        for (const auto& [path, text] : built_in_files()) {
            if (!path.ends_with("/template.json")) continue;
            const Json manifest = *base::parse_json(text);
            templates.push_back(
                read_manifest(std::string{path.substr(0, path.find('/'))}, manifest));
            if (const Json* listed = manifest.find("words"))
                for (const auto& [name, word] : *listed->members()) add_word(name, word);
        }
        std::ranges::stable_sort(templates, {}, [](const BuiltIn& one) {
            return std::tuple{one.name != kFacultyName, one.sources.empty()};
        });
    }

    void add_word(const std::string& name, const Json& word) {
        const Json kind = word.find("kind") != nullptr ? *word.find("kind") : Json{};
        words[name] = {kind == Json{"birth_date"}, kind == Json{"score"}, kind == Json{"person"},
                       read_manifest_texts(word, "synonyms"),
                       read_manifest_texts(word, "translations")};
        if (words[name].is_person) person_words.push_back(name);
    }
};

const TemplateCatalog& template_catalog() {
    static const TemplateCatalog kCatalog;
    return kCatalog;
}

}  // namespace

const std::vector<BuiltIn>& list_built_in() { return template_catalog().templates; }

const BuiltIn* find_built_in(std::string_view name) {
    const auto found = std::ranges::find(list_built_in(), name, &BuiltIn::name);
    return found == list_built_in().end() ? nullptr : &*found;
}

std::string make_campus_version_2() {
    const auto& files = built_in_files();
    return apply_patch(files.at("campus.jot"), files.at("university/campus_version_2.diff"))
        .value();
}

const Word& find_word(std::string_view name) {
    static const Word kUnknown;
    const auto found = template_catalog().words.find(name);
    return found == template_catalog().words.end() ? kUnknown : found->second;
}

const std::vector<std::string>& list_person_words() { return template_catalog().person_words; }

}  // namespace templates
