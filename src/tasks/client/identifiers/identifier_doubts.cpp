// SPDX-License-Identifier: Apache-2.0
#include "client/identifiers/identifier_doubts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "base/loose_json.hpp"
#include "client/identifiers/similar_keys.hpp"
#include "client/submitting/repeated_values.hpp"
#include "log/notes.hpp"
#include "registers/numbers/numbering.hpp"
#include "text/normal_form.hpp"

namespace client {

namespace loose = base::loose;
using base::Json;

namespace {

/// The values of one field.
class DoubtSearch {
  public:
    DoubtSearch(const Node& node, const ArgumentFields& fields, const ArgumentField& field,
                const std::vector<const Json*>& actions)
        : node_{node}, fields_{fields}, field_{field}, actions_{actions} {
        for (std::size_t index = 0; index < actions.size(); ++index)
            if (const Json* value = field.find_in(*actions[index]))
                uses_[value->string() != nullptr ? *value->string() : base::write_json(*value)]
                    .push_back(index);
    }

    /// A long import does not fit into one request, so this asks only for the counters.
    void add_jumps(std::vector<IdentifierDoubt>& doubts) const {
        const auto numbering = registers::Numbering::find(table(), field_.short_path());
        if (!numbering || uses_.empty()) return;
        const auto owner =
            table().is_owned ? loose::text_or_empty(node_.get("/v1/status"), "organisation") : "";
        const auto read_counter = [this](const std::string& key) {
            const auto index = fields_.description().contract().name_index();
            return node_.find("/v1/state/" + index + '/' + key).value_or(Json{});
        };
        const auto texts = std::views::keys(uses_);
        for (const auto& [text, next] :
             numbering->list_jumps({texts.begin(), texts.end()}, owner, read_counter))
            for (const auto action : uses_.at(text))
                doubts.push_back({action, &field_, true, text, next});
    }

    void add_look_alikes(std::vector<IdentifierDoubt>& doubts) const {
        const auto& column = table().column(field_.short_path());
        if (!column.is_unique || !column.type.target.empty()) return;
        std::map<std::size_t, std::string> others;  // by action
        for (const Json& doubt : request_look_alikes())
            if (const auto use = uses_.find(loose::text_or_empty(doubt, "text"));
                use != uses_.end())
                for (const auto action : use->second)
                    if (find_record_key(fields_, *actions_[action]) !=
                        loose::text_or_empty(doubt, "key"))
                        others.emplace(action, loose::text_or_empty(doubt, "other"));
        std::map<std::size_t, std::string> texts;  // by action
        for (const auto& [text, actions] : uses_)
            for (const auto action : actions) texts[action] = text;
        std::map<std::string, std::string> first_texts;  // by what they look like
        for (const auto& [action, text] : texts) {
            const auto& first = first_texts.emplace(text::look_alike_key(text), text).first->second;
            if (others.contains(action) || first != text)
                doubts.push_back({action, &field_, false, text,
                                  others.contains(action) ? others.at(action) : first});
        }
    }

  private:
    [[nodiscard]] const registers::Table& table() const { return fields_.description().table(); }

    [[nodiscard]] Json::Array request_look_alikes() const {
        const auto texts = std::views::keys(uses_);
        Json::Array doubts;
        for (auto& batch : split_into_key_requests({texts.begin(), texts.end()})) {
            const auto body =
                Json::object({{"column", field_.short_path()}, {"texts", std::move(batch)}});
            const auto reply = node_.send("POST", "/v1/identifiers/" + table().name,
                                          {"application/json", base::write_json(body)});
            const auto answer = base::parse_json(reply.body).value_or(Json{});
            for (const Json& doubt : loose::items_or_none(loose::member_or_null(answer, "doubts")))
                if (loose::text_or_empty(doubt, "kind") == "look_alike") doubts.push_back(doubt);
        }
        return doubts;
    }

    const Node& node_;
    const ArgumentFields& fields_;
    const ArgumentField& field_;
    const std::vector<const Json*>& actions_;
    std::map<std::string, std::vector<std::size_t>> uses_;  // the actions with each text
};

}  // namespace

std::string IdentifierDoubt::describe() const {
    if (is_jump)
        return fmt::format("The next number would be {}. After {}, all later ones are higher, and "
                           "that cannot be undone.",
                           other, text);
    return fmt::format("{} looks like {} in the unique column {}, but counts as another value.",
                       base::quote_json(text), base::quote_json(other), field->short_path());
}

std::vector<IdentifierDoubt> find_identifier_doubts(const Node& node, const ArgumentFields& fields,
                                                    const std::vector<const Json*>& actions) {
    std::vector<IdentifierDoubt> doubts;
    for (const auto& field : fields.fields()) {
        if (!fields.description().takes_record() || field.is_private || field.steps.size() != 2)
            continue;
        const auto& column = fields.description().table().column(field.short_path());
        const bool names_record =
            column.is_key && fields.description().verb() != registers::Verb::create;
        if (names_record || (!column.is_unique && column.origin != registers::Origin::numbered))
            continue;
        const DoubtSearch search{node, fields, field, actions};
        search.add_jumps(doubts);
        search.add_look_alikes(doubts);
    }
    return doubts;
}

void warn_of_identifiers(const Node& node, const ArgumentFields& fields,
                         const std::vector<const Json*>& actions) {
    for (const auto& doubt : find_identifier_doubts(node, fields, actions))
        logging::write_note("warning: " + doubt.describe());
}

}  // namespace client
