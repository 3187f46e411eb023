// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/button_uses.hpp"

#include "base/loose_json.hpp"
#include "lang/derived/parse_term.hpp"
#include "lang/derived/term.hpp"
#include "registers/table.hpp"

namespace registers {

namespace {

class ButtonReader {
  public:
    ButtonReader(const Register& contract, std::string subject)
        : contract_{contract}, subject_{std::move(subject)} {}

    ButtonUses read(const base::Json& steps) && {
        using base::loose::items_or_none;
        using base::loose::member_or_null;
        using base::loose::text_or_empty;
        add_assignments(subject_, steps);
        for (const auto& addition : items_or_none(member_or_null(steps, "add"))) {
            const auto table = text_or_empty(addition, "table");
            add_column(table, text_or_empty(addition, "reference"));
            add_assignments(table, addition);
        }
        const auto& condition = member_or_null(steps, "when");
        uses_.view = text_or_empty(condition, "view");
        for (const auto& filter : items_or_none(member_or_null(condition, "filters"))) {
            add_column(subject_, text_or_empty(filter, "member"));
            for (auto& text : base::loose::list_texts(filter, "oneOf"))
                uses_.texts.insert(std::move(text));
        }
        return std::move(uses_);
    }

  private:
    /// Returns the table to which the column refers, or an empty text.
    std::string add_column(const std::string& name, const std::string& stored) {
        const auto& table = contract_.table(name);
        const auto column = table.lineage.find_column(stored);
        uses_.columns.emplace(name, column);
        return table.type_of(column).target;
    }

    void add_assignments(const std::string& table, const base::Json& part) {
        for (const auto& one :
             base::loose::items_or_none(base::loose::member_or_null(part, "set"))) {
            add_column(table, base::loose::text_or_empty(one, "column"));
            if (const auto term = lang::parse_term(base::loose::text_or_empty(one, "formula")))
                add_term(*term, subject_);
        }
    }

    void add_term(const lang::Term& term, std::string table) {
        using lang::Operation;
        if (term.operation == Operation::literal) uses_.texts.insert(term.text);
        if (term.operation == Operation::column) add_column(table, term.text);
        if (lang::describe_operation(term.operation).notation == lang::Notation::aggregate)
            table = term.text;
        for (const auto& part : term.parts) {
            add_term(part, table);
            if (term.operation == Operation::follow && &part == &term.parts.front())
                table = add_column(table, part.text);
        }
    }

    const Register& contract_;
    std::string subject_;
    ButtonUses uses_;
};

}  // namespace

ButtonUses find_button_uses(const Register& contract, const base::Json& button) {
    const auto steps = base::parse_json(base::loose::text_or_empty(button, "steps"));
    if (!steps) return {};
    return ButtonReader{contract, base::loose::text_or_empty(button, "subject")}.read(*steps);
}

}  // namespace registers
