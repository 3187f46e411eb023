// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {writeTime} from "../src/documents/times";
import {findInstant, findOffset, readTimeZone} from "../src/registers/time_zone";

const HALF_HOUR_MS = 1_800_000;

for (const zone of ["America/St_Johns", "Europe/Berlin", "Australia/Lord_Howe", "UTC"]) {
  test(`a user elsewhere gets the times of a user in ${zone}, also skipped and repeated ones`, () => {
    const times = ["03-14", "03-28", "04-04", "07-01", "10-03", "10-31", "11-07"].flatMap((day) =>
      Array.from({length: 12}, (_, step) => Date.parse(`2027-${day}`) + step * HALF_HOUR_MS),
    );
    const convert = (named) =>
      times.map((time) => [findOffset(time, named) || 0, findInstant(time, named)]);
    process.env.TZ = zone;
    const local = convert();
    process.env.TZ = "Asia/Tokyo";
    assert.deepEqual(convert(zone), local);
  });
}

test("a contract names a zone only if the browser knows it", () => {
  assert.equal(readTimeZone("Europe/Berlin"), "Europe/Berlin");
  for (const name of ["Europe/Nowhere", "CET", "", undefined])
    assert.equal(readTimeZone(name), undefined);
});

test("a letter writes a time like its dates, and names only the zone of the user", () => {
  process.env.TZ = "Asia/Tokyo";
  assert.equal(writeTime("de", "2027-07-01T07:30:00Z", "Europe/Berlin"), "01.07.2027, 09:30");
  assert.equal(writeTime("de", "2027-07-01T22:30:05Z", "Europe/Berlin"), "02.07.2027, 00:30:05");
  assert.equal(writeTime("de", "2027-07-01T07:30:00Z"), "01.07.2027, 16:30 GMT+9");
  assert.equal(writeTime("de", "2027-02-30T07:30:00Z", "UTC"), "2027-02-30T07:30:00Z");
});
