// SPDX-License-Identifier: Apache-2.0
// Gives each label to what it names.  So a contract can label only what belongs to it.
#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "contract/contract.hpp"
#include "lang/derived/derived_columns.hpp"
#include "registers/parser/parser.hpp"
#include "registers/parser/parts.hpp"
#include "registers/time_zone.hpp"
#include "text/time_zones.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::string_view kCommentPrefix = "comment:";
/// Nobody reads the labels of these languages.
constexpr std::array<std::string_view, 5> kSettingLanguages{
    kColourLanguage, kGroupLanguage, kOfferLanguage, kProminenceLanguage, kZoneLanguage};

/// Returns the stored column whose value a formula only repeats, such as `meter.tariff`, or null.
const Column* find_looked_up(const Register& parsed, const Table* table, std::string formula,
                             int depth = 0) {
    for (auto dot = formula.find('.'); dot != std::string::npos; dot = formula.find('.')) {
        table = &parsed.table(table->type_of(formula.substr(0, dot)).target);
        formula.erase(0, dot + 1);
    }
    const auto derived = std::ranges::find(table->derived, formula, &Column::name);
    if (derived == table->derived.end()) return table->find(formula);
    if (depth == lang::kDerivedChainMax) return nullptr;
    return find_looked_up(parsed, table, derived->formula, depth + 1);
}

class LabelReader {
  public:
    explicit LabelReader(const Json& contract)
        : labels_{parse_labels(contract)},
          colours_{read_settings(contract, kColourLanguage)},
          prominences_{read_settings(contract, kProminenceLanguage)},
          offers_{read_settings(contract, kOfferLanguage)} {}

    [[nodiscard]] Prominence find_prominence(const std::string& subject) const {
        const auto found = prominences_.find(subject);
        return found == prominences_.end() ? Prominence::usual : parse_prominence(found->second);
    }

    [[nodiscard]] std::string find_offer(const std::string& subject) const {
        const auto found = offers_.find(subject);
        return found == offers_.end() ? "" : found->second;
    }

    [[nodiscard]] Labels find(const std::string& subject) const {
        const auto found = labels_.find(subject);
        return found != labels_.end() && take_room(found->second) ? found->second : Labels{};
    }

    /// Returns a copy, or as much of it as has room.
    [[nodiscard]] std::vector<Choice> copy(const std::vector<Choice>& choices) const {
        std::vector<Choice> copied;
        for (const auto& choice : choices) {
            if (!take_room(choice.labels, choice.value.size() + choice.colour.size())) break;
            copied.push_back(choice);
        }
        return copied;
    }

    [[nodiscard]] Labels find_comments(const std::string& subject) const {
        return find(std::string{kCommentPrefix} + subject);
    }

    /// Calls `visit` with the rest of each subject that has this prefix.
    void for_each(const std::string& prefix,
                  const std::function<void(const std::string& rest, const Labels&)>& visit) const {
        for (auto one = labels_.lower_bound(prefix);
             one != labels_.end() && one->first.starts_with(prefix); ++one)
            visit(one->first.substr(prefix.size()), one->second);
    }

    /// Returns what follows the prefix in the subjects of labels and comments, up to one of `ends`.
    [[nodiscard]] std::set<std::string> list_names(const std::string& prefix,
                                                   const char* ends) const {
        std::set<std::string> names;
        for (const auto& start : {prefix, std::string{kCommentPrefix} + prefix})
            for_each(start, [&](const std::string& rest, const Labels&) {
                names.insert(rest.substr(0, rest.find_first_of(ends)));
            });
        return names;
    }

    /// Takes a column or an argument.
    template <class Labelled>
    void add_to_path(const std::string& owner, Labelled& target) const {
        const auto subject = owner + '.' + target.path;
        target.labels = find(subject);
        target.comments = find_comments(subject);
        auto& choices = target.choices;
        for_each(subject + '=', [&](const std::string& value, const Labels& labels) {
            const auto colour = colours_.find(subject + '=' + value);
            const bool has_colour = colour != colours_.end();
            if (!take_room(labels, value.size() + (has_colour ? colour->second.size() : 0))) return;
            auto choice = std::ranges::find(choices, value, &Choice::value);
            if (choice == choices.end()) choice = choices.insert(choice, {value});
            for (const auto& [language, text] : labels.by_language)
                choice->labels.by_language[language] = text;
            if (has_colour) choice->colour = colour->second;
        });
    }

    void add_to_columns(const std::string& table, std::vector<Column>& columns) const {
        for (auto& column : columns) {
            add_to_path(table, column);
            column.prominence = find_prominence(table + '.' + column.path);
            add_to_columns(table, column.parts);
        }
    }

  private:
    using Settings = std::map<std::string, std::string>;  // by subject

    /// Also adds their subjects to `labels_`, so that the other functions find them.
    Settings read_settings(const Json& contract, const char* language) {
        Settings settings;
        for (const auto& [subject, text] : loose::members_or_none(
                 loose::part_or_null(contract, {"description", "labels", language}))) {
            if (text.string() == nullptr) continue;
            const auto plain = base::percent_decode(subject).value_or("");
            settings[plain] = *text.string();
            labels_.try_emplace(plain);
        }
        return settings;
    }

    /// A small description can name one label thousands of times, so its copies have a limit.
    [[nodiscard]] bool take_room(const Labels& labels, std::size_t further_bytes = 0) const {
        constexpr std::size_t kBytesPerItem = 64;
        if (copied_bytes_ > kCopiedBytesMax) return false;
        copied_bytes_ += further_bytes + kBytesPerItem;
        for (const auto& [language, text] : labels.by_language)
            copied_bytes_ += language.size() + text.size() + kBytesPerItem;
        return true;
    }

    static constexpr std::size_t kCopiedBytesMax = 4 << 20;
    std::map<std::string, Labels> labels_;
    Settings colours_;
    Settings prominences_;
    Settings offers_;
    mutable std::size_t copied_bytes_ = 0;
};

void label_tables(const LabelReader& reader, Register& parsed) {
    for (auto& table : parsed.tables) {
        table.labels = reader.find(table.name);
        table.prominence = reader.find_prominence(table.name);
        table.singular_labels = reader.find("singular:" + table.name);
        table.comments = reader.find_comments(table.name);
        reader.add_to_columns(table.name, table.columns);
        for (auto& step : table.rights.steps) step.labels = reader.find("step:" + step.name);
    }
    for (auto& table : parsed.tables) {
        for (auto& column : table.derived)
            if (const auto* source = find_looked_up(parsed, &table, column.formula))
                column.choices = reader.copy(source->choices);
        reader.add_to_columns(table.name, table.derived);
    }
}

/// The description leaves out a written action about which it has nothing to say but labels.
void label_actions(const LabelReader& reader, Register& parsed) {
    for (const auto& name : reader.list_names("", "."))
        if (contract::is_name(name) && parsed.action(name).name.empty() &&
            (parsed.find_table(name) == nullptr || std::ranges::contains(parsed.functions, name)))
            parsed.actions.push_back({name});
    std::ranges::sort(parsed.actions, {}, &Action::name);
    for (auto& action : parsed.actions) {
        action.labels = reader.find(action.name);
        action.comments = reader.find_comments(action.name);
        action.prominence = reader.find_prominence(action.name);
        for (const auto& path : reader.list_names(action.name + '.', "=")) {
            auto& argument = action.arguments.emplace_back(Argument{path});
            reader.add_to_path(action.name, argument);
            argument.offered_column = reader.find_offer(action.name + '.' + path);
        }
    }
}

void add_time_zone(const Json& contract, Register& parsed) {
    auto labels = loose::part_or_null(contract, {"description", "labels"});
    if (labels.find(kZoneLanguage) != nullptr) {
        const auto& zones = loose::members_or_none(labels, kZoneLanguage);
        const auto* name = zones.empty() ? nullptr : zones.front().value.string();
        if (name != nullptr && text::has_form_of_zone_name(*name)) parsed.time_zone = *name;
        labels.erase(kZoneLanguage);
        if (labels.members()->empty()) return;
    }
    parsed.label_spelling = std::move(labels);
}

}  // namespace

std::map<std::string, Labels> parse_labels(const Json& contract) {
    std::map<std::string, Labels> labels;
    for (const auto& [language, texts] :
         loose::members_or_none(loose::part_or_null(contract, {"description", "labels"}))) {
        if (std::ranges::contains(kSettingLanguages, language)) continue;
        for (const auto& [subject, text] : loose::members_or_none(texts))
            if (text.string() != nullptr && !text.string()->empty())
                labels[base::percent_decode(subject).value_or("")].by_language[language] =
                    *text.string();
    }
    return labels;
}

void add_labels(const Json& contract, Register& parsed) {
    const LabelReader reader{contract};
    label_tables(reader, parsed);
    const Json& groups = loose::part_or_null(contract, {"description", "labels", kGroupLanguage});
    for (auto& table : parsed.tables) table.menu_group = loose::text_or_empty(groups, table.name);
    label_actions(reader, parsed);
    for (auto& view : parsed.views) view.labels = reader.find("view:" + view.name);
    for (auto& form : parsed.forms) {
        form.labels = reader.find("view:" + form.name);
        form.introductions = reader.find_comments("view:" + form.name);
    }
    reader.for_each("message:", [&](const std::string& text, const Labels& labels) {
        parsed.messages[text] = labels;
    });
    add_time_zone(contract, parsed);
}

}  // namespace registers
