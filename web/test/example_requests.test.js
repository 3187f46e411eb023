// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {execFileSync} from "node:child_process";
import {test} from "node:test";
import {writeCurl} from "../src/sharing/curl";
import {makeExample} from "../src/sharing/example_values";

const SAMPLES = {
  text: "Example-123",
  number: 1,
  today: "2027-01-25",
  existing: new Map([["ref:holders", "H1"]]),
};

/** Returns the arguments that a shell would give to curl. */
const readArguments = (command) =>
  execFileSync("sh", ["-c", `KEY=variable; ${command.replace("curl", "printf '%s\\n'")}`], {
    encoding: "utf8",
  }).split("\n");

test("the text of users reaches curl unchanged, in one visible line", () => {
  const body = {name: `O'Neill "$(echo x)" \`echo y\` $HOME !! \\ \n\x1b\x9b\u202e\u{e0041} Zoë`};
  const url = "https://example.org/v1/tables/people/O'Neill?a=1&b=*";
  const command = writeCurl({url, method: "PATCH", body}, "jotkey_a-1");
  const words = readArguments(command);
  assert.deepEqual(words.slice(0, 6), [
    "-H",
    "Authorization: Bearer jotkey_a-1",
    "-X",
    "PATCH",
    url,
    "--json",
  ]);
  assert.deepEqual(JSON.parse(words[6]), body);
  assert.match(command, /^[ -~ë]+$/);
});

test("what is not an API key stays out of the command", () => {
  for (const key of ["", 'jotkey_"; echo x', "jotkey_$(echo x)", "jotkey_a\n"])
    assert.equal(readArguments(writeCurl({url: "u"}, key))[1], "Authorization: Bearer variable");
});

test("an example fits its type", () => {
  for (const [type, expected] of [
    [{kind: "string", max: 3}, "123"],
    [{kind: "string", min: 13}, "Example-123xx"],
    [{kind: "email", min: 3, max: 254}, "Example-123@example.org"],
    [{kind: "choice", choices: ["North", "South"]}, "North"],
    [{kind: "decimal", decimals: 2}, "1.00"],
    [{kind: "date"}, "2027-01-25"],
    [{kind: "time"}, "2027-01-25T12:00:00Z"],
    [{kind: "ref", target: "holders"}, "H1"],
    [{kind: "ref", target: "empty"}, undefined],
    [{kind: "int", min: 1900}, 1900],
    [{kind: "int", max: -5}, -5],
    [{kind: "list", min: 1, items: {kind: "bool"}}, [true]],
    [{kind: "object", parts: {a: {kind: "int"}, b: {kind: "any"}}, required: ["a"]}, {a: 1}],
  ])
    assert.deepEqual(makeExample(type, SAMPLES), expected, JSON.stringify(type));
});
