// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {cases, types} from "../../tests/value_cases.json";
import {DATE_TYPE} from "../src/registers/types/date";
import {makeDecimalType} from "../src/registers/types/decimal";
import {makeEmailType} from "../src/registers/types/email";
import {findEntryFault} from "../src/registers/types/entry_limits";
import {findInstantType} from "../src/registers/types/instant";
import {makeIntegerType} from "../src/registers/types/integer";
import {makeTextType} from "../src/registers/types/text";
import {t} from "../src/texts";

const TYPES = {
  count: makeIntegerType(types.count),
  date: DATE_TYPE,
  email: makeEmailType(types.email),
  grade: makeDecimalType(types.grade),
  prose: makeTextType(types.prose, false),
  time: findInstantType("UTC"),
};
const label = "Field";
/** Any other mistake gets a sentence with the limits of the schema. */
const SENTENCES = {
  early_year: t.forms.earlyYear(label),
  no_such_day: t.forms.noSuchDay(label),
  too_many_bytes: t.forms.tooManyBytes(label),
};

test("a field reads a person's text as the node does", () => {
  for (const one of cases.filter(({locale}) => locale !== "program")) {
    const {schema, locale, text, repeat, mistake, private: isPrivate} = one;
    t.locale = locale;
    const [type, about] = [TYPES[schema], JSON.stringify(one)];
    const value = type.read(text.repeat(repeat ?? 1));
    const limits = type.describeLimits();
    const fault =
      type.findFault(value, label, limits) || findEntryFault(type, value, {label, isPrivate});
    if (mistake) assert.ok(fault && fault.includes(SENTENCES[mistake] ?? limits), about);
    else
      assert.deepEqual([value, fault], [repeat ? one.value.repeat(repeat) : one.value, ""], about);
  }
});
