// Uses the types that openapi-typescript has made for the usual register.
import assert from "node:assert/strict";
import createClient from "openapi-fetch";
import type {components, paths} from "./register.js";

const [baseUrl, key, json] = process.argv.slice(2);
const member: components["schemas"]["MembersCreate"] = JSON.parse(json);
const client = createClient<paths>({baseUrl, headers: {Authorization: `Bearer ${key}`}});
const params = {path: {key: member.id}};

assert.ifError((await client.POST("/v1/tables/members", {body: member})).error);
assert.equal((await client.GET("/v1/tables/members/{key}", {params})).data?.iban, member.iban);
const body = {fee: "7.5", _reason: "New rate"};
assert.ifError((await client.PATCH("/v1/tables/members/{key}", {params, body})).error);
const {data} = await client.GET("/v1/tables/members", {params: {query: {"where.id": member.id}}});
console.log(data?.records.map(({name, fee, notes, revision}) => [name, fee, notes, revision]).join());
