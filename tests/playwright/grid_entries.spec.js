// SPDX-License-Identifier: Apache-2.0
// The grid saves what was typed, picked or pasted, and saves it in the selected records.
import {writeFile} from "node:fs/promises";
import {expect} from "@playwright/test";
import {test} from "./fixtures.js";
import {findCell, paste, saveWithReason, takePicture} from "./grid.js";

const SOURCE = `contract harbour version 1;

collection boats title "{name}" {
    key id: string(1..9);
    name: string(1..40);
    parent?: ref boats initial none;
    create by clerk;
}

collection led_by title "{no} {name}" {
    key no: number;
    name: private string(1..60);
    create by clerk;
}

collection outings {
    key no: number;
    remark?: text;
    boat?: ref boats;
    guide?: ref led_by label "Led by";
    kind?: string("race", "training");
    start?: time;
    km?: int;
    fuel?: decimal(2);
    create, update, delete by clerk;
}
`;
const BOATS = Object.entries({3: "Heron", 4: "Otter", 34: "Pike", K70: "青葉丸"});
const GUIDES = ["Clara Wieck", "Maria Theresia von Paradis", "Tom Lind", "Tom Lind", "Clara"];
// In New York, these times are in the last hour of February and in the first one of April.
const OUTINGS = [
  {kind: "training", km: 10, start: "2026-03-01T04:20:00Z"},
  {kind: "training", km: 15, start: "2026-04-01T04:20:00Z"},
  {kind: "training", km: 20, start: "2026-03-15T12:00:00Z"},
  {kind: "training", km: 25},
];

async function addOutings(node) {
  await writeFile(`${node.folder}/harbour.jot`, SOURCE);
  await node.cli("contract", "register", "harbour.jot");
  const {wallet} = await node.get("/v1/status");
  const roles = {give: ["reads_led_by"], take: []};
  const grants = [
    {action: "organisation.grant", organisation: "club", ...roles},
    {action: "staff.set_roles", wallet, ...roles},
  ];
  await node.cli("submit", "--final", JSON.stringify(grants));
  const actions = [
    ...BOATS.map(([id, name]) => ({action: "create_boat", record: {id, name}})),
    ...GUIDES.map((name) => ({action: "create_led_by", record: {name}})),
    ...OUTINGS.map((record) => ({action: "create_outing", record})),
  ];
  await node.cli("submit", "--final", JSON.stringify(actions));
}

async function changeRemark(node, version, fields) {
  const source = SOURCE.replace("version 1", `version ${version}`).replace(
    "remark?: text;",
    fields,
  );
  await writeFile(`${node.folder}/harbour.jot`, source);
  await node.cli("contract", "register", "harbour.jot");
}

test.use({timezoneId: "America/New_York"});

test("the grid saves what was entered", async ({office, usualRegister: node}) => {
  const {keyboard} = office;
  const devtools = await office.context().newCDPSession(office);
  const field = office.locator(".editor :is(input, textarea)");
  const cell = (no, heading) => findCell(office, new RegExp(`^${no} `), heading);
  const select = async (no, heading) => (await cell(no, heading)).click();
  async function expectSaved(member, values) {
    const read = async ([no]) => [no, (await node.get(`/v1/state/outings/${no}`))[member]];
    const wanted = Object.entries(values);
    await expect.poll(() => Promise.all(wanted.map(read))).toEqual(wanted);
    await expect(office.locator("[data-entry], .pasting[aria-busy=true]")).toHaveCount(0);
  }
  const sendKey = (key) => devtools.send("Input.dispatchKeyEvent", {type: "rawKeyDown", ...key});
  async function compose(text) {
    await sendKey({key: "Process", windowsVirtualKeyCode: 229});
    await devtools.send("Input.imeSetComposition", {text, selectionStart: 1, selectionEnd: 1});
  }
  await addOutings(node);

  await test.step("a month follows the offset of its own days", async () => {
    await office.goto(`${node.url}/#records/outings?sort=key&group=month:start`);
    await expect(office.locator("tr.group th, tr.record th a")).toHaveText([
      "February 2026 1",
      "1",
      "March 2026 1",
      "3",
      "April 2026 1",
      "2",
      "Without Start 1",
      "4",
    ]);
  });

  await test.step("a record offers to add only what can refer to it", async () => {
    await office.goto(`${node.url}/#records/boats/3`);
    await office.getByRole("button", {name: "Add", exact: true}).click();
    await expect(office.getByRole("button", {name: /^Add /})).toHaveText(["Add outing"]);
    await office.keyboard.press("Escape");
  });

  await test.step("a selection keeps its records", async () => {
    await office.goto(`${node.url}/#records/outings?sort=key&in.kind=["training"]`);
    await select(1, "Km");
    await (await cell(3, "Km")).click({modifiers: ["Shift"]});
    await node.cli("submit", "--final", "update_outing", "no=3", "kind=race");
    await expect(office.locator("[aria-selected=true]")).toHaveText(["10", "15"]);
    await keyboard.press("Control+d");
    await expectSaved("km", {2: 10, 3: 20, 4: 25});
  });

  await test.step("a Greek keyboard can undo", async () => {
    await sendKey({key: "ζ", code: "KeyZ", modifiers: 2});
    await expectSaved("km", {2: 15});
  });

  await test.step("a text that is no choice is refused", async () => {
    await select(1, "Kind");
    await keyboard.type("repair\n");
    await expect(office.locator(".bubble")).toHaveText("Kind: choose one from the list.");
    await expect(field).toHaveValue("repair");
    await keyboard.press("ArrowDown");
    await expect(field).toHaveValue("race");
    await office.getByRole("option", {name: "training"}).click();
    await keyboard.press("Enter");
    await expectSaved("revision", {1: 1});
  });

  await test.step("a scanner fills one row with each code", async () => {
    await select(1, "Boat");
    await keyboard.type("3\n4\n");
    await expectSaved("boat", {1: "3", 2: "4"});
  });

  await test.step("a part of a key does not pick a record", async () => {
    await keyboard.type("K7");
    await expect(office.getByRole("option")).toHaveCount(1);
    await keyboard.press("Enter");
    await expect(office.locator(".pages")).toContainText("choose a record from the list");
    await select(4, "Boat");
    await keyboard.press("Escape");
  });

  await test.step("pasted numbers lose their currency and their rounding", async () => {
    await select(1, "Fuel");
    await paste(office, "£18.40\n£7.00\n");
    await expectSaved("fuel", {1: "18.40", 2: "7.00"});
    await paste(office, "8\n", '<table><tr><td sdval="7.65">8</td></tr></table>');
    await expectSaved("fuel", {1: "7.65"});
  });

  await test.step("pasted new rows get the value of the filter", async () => {
    await office.locator("tr.new [data-column='1']").click();
    await paste(office, "dawn\ndusk\n");
    await expectSaved("kind", {5: "training", 6: "training"});
    await expect(await cell(6, "Remark")).toHaveText("dusk");
  });

  await test.step("the Enter that ends a composition picks nothing", async () => {
    await select(4, "Boat");
    await compose("青");
    await expect(office.getByRole("option")).toHaveCount(1);
    await sendKey({key: "Enter", windowsVirtualKeyCode: 229});
    await keyboard.insertText("青");
    await expect(field).toHaveValue("青");
    await keyboard.press("Escape");
    await keyboard.press("Escape");
    await expect(field).toHaveValue("");
  });

  await test.step("an input method has a field before its first key", async () => {
    await select(1, "Remark");
    await expect(field).toBeFocused();
    await compose("ㅂ");
    await compose("바");
    await keyboard.insertText("박");
    await compose("ㅈ");
    await keyboard.insertText("지원");
    await keyboard.type("\nwindy\n");
    await expectSaved("remark", {1: "박지원", 2: "windy"});
  });

  await test.step("that field leaves the other keys to the grid", async () => {
    await keyboard.press("Control+z");
    await expectSaved("remark", {2: undefined});
    await select(1, "Kind");
    await expect(field).toBeFocused();
    await keyboard.press("ArrowDown");
    await expect((await cell(2, "Kind")).getByRole("combobox")).toBeFocused();
    await keyboard.type("ra\n");
    await expectSaved("kind", {1: "training", 2: "race"});
    await select(1, "Fuel");
    await expect(field).toBeFocused();
    await keyboard.press("Control+c");
    await expect.poll(() => office.evaluate(() => navigator.clipboard.readText())).toBe("7.65\n");
    await keyboard.press("Tab");
    await expect(office.locator("[role=grid] :focus")).toHaveCount(0);
  });

  await test.step("an old filter and an old block follow a column that became a choice", async () => {
    const {height} = await node.get("/v1/collections");
    const choice = 'remark_2?: string("박지원", "dawn", "dusk") label "Remark";';
    await changeRemark(node, 2, `${choice} remark?: text replaced by remark_2 label "Old";`);
    await writeFile(
      `${node.folder}/remarks.csv`,
      "no,remark_2,remark\n1,박지원,\n5,dawn,\n6,dusk,\n",
    );
    await node.cli("import", "remarks.csv", "--action", "update_outing", "--yes");
    await changeRemark(node, 3, `${choice} removed remark;`);
    expect(await node.cli("export", "outings", "--at", height)).toMatch(/^5,.*dawn/m);
    await office.goto(`${node.url}/#records/outings?empty.remark=true`);
    await expect(office.locator("tr.record th a")).toHaveText(["2", "3", "4"]);
  });

  await test.step("a whole name needs no pause, unless two records have it", async () => {
    await office.goto(`${node.url}/#records/led_by`);
    await expect(office.getByRole("button", {name: "Add entry in “Led by”"})).toBeVisible();
    await expect(await cell(1, "Name")).toHaveText("Clara Wieck");
    await office.goto(`${node.url}/#records/outings?sort=key`);
    await select(1, "Led by");
    await keyboard.type(`Clara Wieck\n${GUIDES[1]}\nClara\n`);
    await expectSaved("guide", {1: "1", 2: "2", 3: "5"});
    await expect(await cell(1, "Led by")).toHaveText("Clara Wieck");
    const {revision} = await node.get("/v1/state/outings/3");
    await select(3, "Led by");
    await keyboard.type("Clara\nTom Lind\n");
    await expect(office.locator(".pages")).toContainText("choose a record from the list");
    await takePicture(office, "typed_names");
    await select(4, "Led by");
    await keyboard.press("Escape");
    await expectSaved("revision", {3: revision});
    await select(6, "Boat");
    await keyboard.type("Pike\nOtter");
    await keyboard.press("Tab");
    await keyboard.type("Clara Wieck\n");
    await expectSaved("boat", {6: "34", 7: "4"});
    await expectSaved("guide", {4: undefined, 7: "1"});
    await office.getByRole("button", {name: "Add outing", exact: true}).click();
    await office.getByRole("dialog").getByRole("combobox", {name: "Boat"}).fill("青葉丸");
    await office.getByRole("dialog").locator("button.main").click();
    await expectSaved("boat", {8: "K70"});
  });

  await test.step("the zone of the register replaces that of the user", async () => {
    await office.goto(`${node.url}/#design/harbour`);
    await office.getByLabel("Time zone").selectOption("Europe/Berlin");
    await expect(office.locator(".sentences").first()).toContainText("time zone Europe/Berlin");
    await office.getByRole("button", {name: "Apply the change"}).click();
    await expect(office.getByRole("main")).toContainText("Version 4");
    await expect(office.getByText("The register is changed.")).toBeVisible(); // It can be left now.
    await office.goto(`${node.url}/#records/outings?sort=key`);
    await select(2, "Start");
    await keyboard.type("2026-08-01 00:30\n2026-10-25 02:30\n");
    await expectSaved("start", {2: "2026-07-31T22:30:00Z", 3: "2026-10-25T00:30:00Z"});
    await expect(await cell(2, "Start")).toContainText(/[01][02]:30.*GMT\+2/);
    await keyboard.type("2026-03-29 25:30\n");
    await expect(office.locator(".bubble")).toContainText("(Europe/Berlin)");
    await office.getByRole("button", {name: "Discard"}).click();
    await select(4, "Start");
    await keyboard.type("2026-03-29 02:30\n");
    await expect(office.locator(".bubble")).toContainText("a time that does not exist");
    await office.getByRole("button", {name: "Discard"}).click();
    await office.goto(`${node.url}/#records/outings?sort=key&group=month:start`);
    await expect(office.locator("tr.group th, tr.record th a")).toContainText([
      "March 2026 1",
      "1",
      "August 2026 1",
      "2",
    ]);
  });

  await test.step("the browser's menu prints whole words", async () => {
    await office.goto(`${node.url}/#records/members`);
    await expect(await findCell(office, "M001", "Street")).toHaveText("1 Harbour Road");
    await office.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await office.emulateMedia({media: "print"});
    await expect(office.getByRole("grid")).toBeHidden();
    const printout = office.locator(".printout[data-layout]");
    await expect(printout).toContainText(/only a part of the table.*1 Harbour Road/);
    await office.evaluate(() => dispatchEvent(new Event("afterprint")));
    await expect(printout).toHaveCount(0);
  });

  await test.step("an edit and a paste of private cells are undone with reasons", async () => {
    await office.emulateMedia({media: "screen"});
    const first = await findCell(office, "M001", "Street");
    const second = await findCell(office, "M002", "Street");
    const readRevision = async (key) => (await node.get(`/v1/state/members/${key}`)).revision;
    async function expectStreets(streets, revisions) {
      await expect.poll(() => Promise.all(["M001", "M002"].map(readRevision))).toEqual(revisions);
      await expect(office.locator("[data-entry]")).toHaveCount(0);
      await expect(first.or(second)).toHaveText(streets);
    }
    await expectStreets(["1 Harbour Road", "2 Harbour Road"], [1, 1]);
    await first.dblclick();
    await first.getByRole("textbox").fill("5 Mill Lane");
    await keyboard.press("Control+Enter");
    await saveWithReason(office, "Has moved");
    await expectStreets(["5 Mill Lane", "2 Harbour Road"], [2, 1]);

    await office.evaluate(() => navigator.clipboard.writeText("7 Quay Side\r\n"));
    await first.click();
    await keyboard.press("Shift+ArrowDown");
    await expect(second).toHaveAttribute("aria-selected", "true");
    await keyboard.press("Control+v");
    await saveWithReason(office, "They share a flat");
    await expectStreets(["7 Quay Side", "7 Quay Side"], [3, 2]);

    await keyboard.press("Control+z");
    await saveWithReason(office, "Wrong rows");
    await expectStreets(["5 Mill Lane", "2 Harbour Road"], [4, 3]);
    await keyboard.press("Control+z");
    await saveWithReason(office, "Has not moved");
    await expectStreets(["1 Harbour Road", "2 Harbour Road"], [5, 3]);
  });
});
