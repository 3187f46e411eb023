// SPDX-License-Identifier: Apache-2.0
import assert from "node:assert/strict";
import {test} from "node:test";
import {regroupLocally} from "../src/table/periods";

const HALF_HOUR_MS = 1_800_000;

function count(periods) {
  return [...new Set(periods)].map((value) => ({
    value,
    count: periods.filter((one) => one === value).length,
  }));
}

for (const zone of ["America/New_York", "Europe/Berlin", "Australia/Lord_Howe", "Asia/Kolkata"]) {
  test(`each time is in its own month and year in ${zone}`, async () => {
    process.env.TZ = zone;
    const all = Array.from({length: 12}, (_, month) =>
      [-3, -1, 0, 1].map((step) => new Date(2026, month).getTime() + step * HALF_HOUR_MS),
    ).flat();
    async function check(times, length) {
      const name = (time, offset) => new Date(time + offset * 60_000).toJSON().slice(0, length);
      const right = count(times.map((time) => name(time, -new Date(time).getTimezoneOffset())));
      const readAll = (offset) => count(times.map((time) => name(time, offset)));
      const readOne = (period) => right.find(({value}) => value === period) ?? {count: 0};
      const offset = -new Date(2026, 0).getTimezoneOffset();
      assert.deepEqual(await regroupLocally(readAll(offset), offset, {readAll, readOne}), right);
    }
    await Promise.all([check(all, 4), check(all, 7), ...all.map((time) => check([time], 7))]);
  });
}
