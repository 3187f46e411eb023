// SPDX-License-Identifier: Apache-2.0
#include "client/normal_texts.hpp"

#include "client/client.hpp"
#include "contract/file_schema.hpp"
#include "registers/schema.hpp"
#include "text/normal_form.hpp"

namespace client {

using base::Json;

namespace {

/// The web application shows a field for more characters with several lines.
constexpr std::int64_t kLineCharactersMax = 300;
/// The compiler gives this limit to a `string` without one, which can be prose or a key.
constexpr std::int64_t kUnstatedCharactersMax = 10'000;

bool takes_text(const ArgumentField& field) { return text_of(field.schema, "type") == "string"; }

bool may_be_stored_key(const ArgumentField& field) {
    return takes_text(field) && !field.is_private &&
           !field.has_format(contract::Format::Kind::decimal);
}

bool is_prose(const ArgumentField& field, std::string_view text, std::string_view trimmed) {
    if (field.schema.find("format")) return field.has_format(contract::Format::Kind::text);
    const auto& name = field.steps.back();
    if (!takes_text(field) || field.is_date() || is_id_field(field) || name.ends_with("_id"))
        return false;
    if (trimmed.contains('\n')) return true;
    if (name == "name" || name == "title" || name == "reason") return false;
    const auto limit = field.schema.find("maxLength") ? number_of(field.schema, "maxLength")
                                                      : kUnstatedCharactersMax;
    if (limit != kUnstatedCharactersMax) return limit > kLineCharactersMax;
    return text.contains('\n') || std::ssize(text) > kLineCharactersMax;
}

/// An item of a list has the path of the list.
Json visit_value_texts(const ArgumentField& field, Json value, const TextVisitor& visit) {
    const auto visit_part = [&](const registers::SchemaPart& part, Json& given) {
        if (contract::read_file_limits(part.schema) ||
            (part.is_sealed && !contract::Schema::parse(part.schema)))
            return false;
        if (given.string() == nullptr) return true;
        const ArgumentField inner{part.path(),       part.steps,      part.schema,
                                  field.is_required, part.is_private, field.about};
        if (takes_text(inner)) given = visit(inner, *given.string());
        return false;
    };
    return registers::rewrite_value({field.schema, field.steps, true, field.is_private},
                                    std::move(value), visit_part);
}

Json visit_field_texts(const ArgumentField& field, std::size_t step, Json value,
                       const TextVisitor& visit) {
    if (step == field.steps.size()) return visit_value_texts(field, std::move(value), visit);
    if (const Json* member = value.find(field.steps[step]))
        value.set(field.steps[step], visit_field_texts(field, step + 1, *member, visit));
    return value;
}

}  // namespace

bool is_id_field(const ArgumentField& field) {
    if (field.about.is_generated) return field.about.is_key;
    const auto& name = field.steps.back();
    return name == "id" || name == "key" || name == "new_id";
}

std::string normal_text(const ArgumentField& field, std::string_view text) {
    auto normal = text::clean(text);
    if (field.has_format(contract::Format::Kind::decimal))
        if (const auto number = field.parse(normal)) return *number->string();
    if (normal == text || !base::is_utf8(text)) return std::string{text};
    if (is_prose(field, text, normal)) normal = text::to_nfc(text);
    const bool fits_only_as_given = !normal.empty() && !field.parse(normal) && field.parse(text);
    return fits_only_as_given ? std::string{text} : normal;
}

Json visit_texts(const ArgumentFields& fields, Json action, const TextVisitor& visit) {
    for (const auto& field : fields.fields())
        action = visit_field_texts(field, 0, std::move(action), visit);
    return action;
}

NormalTexts::NormalTexts(const Node& node)
    : NormalTexts{StoredKeyFinder{std::bind_front(find_stored_keys, node)}} {}

void NormalTexts::note(const ArgumentField& field, std::string_view text) {
    if (normal_text(field, text) != text && may_be_stored_key(field) &&
        !asked_.contains(std::string{text}))
        noted_.emplace(text);
}

void NormalTexts::note(const ArgumentFields& fields, const Json& action) {
    visit_texts(fields, action, [this](const ArgumentField& field, const std::string& text) {
        note(field, text);
        return text;
    });
}

std::string NormalTexts::normalise(const ArgumentField& field, std::string_view text) {
    auto normal = normal_text(field, text);
    if (normal == text || !may_be_stored_key(field)) return normal;
    const std::string given{text};
    if (!asked_.contains(given)) {
        noted_.insert(given);
        auto found = find_(noted_);
        stored_.current.merge(found.current);
        stored_.former.merge(found.former);
        asked_.merge(noted_);
    }
    // An enrolment still has the old id of its student.  A new record must not get it.
    const bool is_stored =
        stored_.current.contains(given) || (stored_.former.contains(given) && !is_id_field(field));
    return is_stored ? given : normal;
}

Json NormalTexts::normalise(const ArgumentFields& fields, const Json& action) {
    return visit_texts(fields, action, [this](const ArgumentField& field, const std::string& text) {
        return normalise(field, text);
    });
}

}  // namespace client
