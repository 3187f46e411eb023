// SPDX-License-Identifier: Apache-2.0
// Prints the schemas of the node's OpenAPI document as declarations for TypeScript.
import {readFileSync} from "node:fs";
import generate, {
  astToString,
} from "../../scripts/lint_tool/node_modules/openapi-typescript/dist/index.mjs";

const HEAD = `// clients/js/write_types generates this file from the OpenAPI document.
export type Json = null | boolean | number | string | Json[] | {[member: string]: Json};
`;

const file = new URL("../../src/core/api/openapi/schemas.json", import.meta.url);
// The node adds the codes of its errors to the document, and a later node can have more.
const schemas = {...JSON.parse(readFileSync(file, "utf8")), ErrorCode: {type: "string"}};
const types = await generate(
  {openapi: "3.1.0", info: {title: "jotchain", version: "1"}, components: {schemas}},
  {
    defaultNonNullable: false,
    emptyObjectsUnknown: true,
    rootTypes: true,
    rootTypesNoSchemaPrefix: true,
  },
);
// The schema `Record` would hide the type of TypeScript with that name.
const text = astToString(types)
  .replace("export type Record =", "export type ListedRecord =")
  .replace("RecordValue: unknown;", "RecordValue: Json;");
process.stdout.write(HEAD + text);
