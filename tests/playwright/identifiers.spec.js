// SPDX-License-Identifier: Apache-2.0
// Keys and numbers of the office mean one thing in imports, forms, buttons and after a restore.
import {writeFileSync} from "node:fs";
import {expect} from "@playwright/test";
import {checkAccessibility} from "./accessibility.js";
import {
  click,
  confirmButton,
  defineButton,
  findChanges,
  saveButton,
  setUpButtons,
} from "./button_steps.js";
import {changeSource, goTo} from "./document_steps.js";
import {signIn, test} from "./fixtures.js";
import {follow, openTable, typeInto, waitUntilSaved} from "./grid.js";

test.use({nodeScript: "licence_register.py", viewport: {width: 1400, height: 1000}});

const TABLES = `collection invoices {
    key no: number; serial?: number unique; email?: string(1..99) unique; create, update by clerk;
}
collection payments { key no: number; invoice: ref invoices; create, delete by clerk; }
collection bills {
    key no: number "INV-{0}"; amount: decimal(2); paid?: date; create, update by clerk;
}
collection notices { key id: string(1..20); licence: ref licences; create by clerk; }
collection donors {
    key no: number; iban: private string(1..40); motto?: private string(1..40);
    create, update by clerk;
}
view "Thanks" = donors publish motto;
`;

async function importText(node, table, text, ...options) {
  writeFileSync(`${node.folder}/rows.csv`, text);
  return node.cli("import", "rows.csv", "--action", table, "--yes", ...options);
}

async function chooseFile({office, node}, table, text) {
  writeFileSync(`${node.folder}/bank.csv`, text);
  await openTable(office, table);
  await follow(office, "Import");
  await office.locator("input[type=file]").setInputFiles(`${node.folder}/bank.csv`);
}

const STEPS = {
  async "invoices have the keys 1 to 150, and the numbers 101 to 250"({node}) {
    await changeSource(node, /$/, TABLES);
    const rows = Array.from({length: 150}, (_, at) => `${at + 1},${at + 101},m${at}@example.org`);
    await importText(node, "invoices", `no,serial,email\n${rows.join("\n")}`);
    await importText(node, "bills", "no,amount\nINV-1009,80.00\n");
    await node.cli("submit", "create_bill", "amount=100.00");
    await node.cli("submit", "create_donor", "iban=FI21");
    await importText(node, "notices", "id,licence\nN19-0020,L001\n");
  },

  async "the page asks what 105 is"({office, node}) {
    await chooseFile({office, node}, "Payments", "Invoice\n105\n110\n");
    await click(office, "Check the rows");
    await expect(office.getByText("What do the cells for Invoice contain?")).toBeVisible();
    await checkAccessibility(office, "import_meaning");
    await office.getByLabel("Invoices: Serial").check();
    await click(office, "Save 2 rows");
    await expect(office.getByText("2 rows are saved.")).toBeVisible();
    expect((await node.get("/v1/state/payments/1")).invoice).toBe("5");
  },

  async "a second import names a payment that was deleted"({office, node}) {
    await node.cli("submit", "delete_payment", "no=2");
    await chooseFile({office, node}, "Payments", "Invoice\n105\n110\n");
    await click(office, "Check the rows");
    await office.getByLabel("Invoices: Serial").check();
    await expect(office.getByText("Somebody has deleted this record.")).toBeVisible();
    await expect(office.getByRole("button", {name: "1 unchanged"})).toBeVisible();
  },

  async "a bank file pays a bill, and keeps its amount"({office, node}) {
    const file = "No,Amount,Paid\nINV-1010,40.00,2025-03-17\nINV-1011,5.00,2025-03-17\n";
    await chooseFile({office, node}, "Bills", file);
    await expect(office.getByLabel("Changes of the records that have the same No")).toBeChecked();
    await expect(office.getByText("would replace stored values: Amount.")).toBeVisible();
    await expect(office.getByText("a second part payment replaces the first")).toBeVisible();
    await checkAccessibility(office, "import_bank");
    await click(office, "Check the rows");
    await click(office, "1 to look at");
    await expect(office.getByText("No record has the ID INV-1011.")).toBeVisible();
    await click(office, "Save 1 row and overwrite 1 record");
    await expect(office.getByText("1 row is saved.")).toBeVisible();
    expect(await node.get("/v1/state/bills/INV-1010")).toMatchObject({
      amount: "100.00",
      paid: "2025-03-17",
    });
    await importText(
      node,
      "bills",
      "No,Paid\nINV-1010,2025-03-18\n",
      "--changes",
      "--map",
      "Paid=paid",
    );
    expect((await node.get("/v1/state/bills/INV-1010")).paid).toBe("2025-03-18");
  },

  async "an import leaves out a number that is far ahead"({office, node}) {
    await chooseFile({office, node}, "Invoices", "No,Serial\n151,251\n152,9252\n");
    await click(office, "Check the rows");
    await expect(office.getByText("1 row has a number far above all others.")).toBeVisible();
    await click(office, "Save 1 row");
    await expect(office.getByText("1 row is saved.")).toBeVisible();
  },

  async "the grid asks before a jump, and a form before a look-alike"({office, node}) {
    await openTable(office, "Invoices");
    await click(office, "Add invoice");
    const dialog = office.getByRole("dialog");
    await dialog.getByLabel("Email").fill("M7@Example.org");
    await click(dialog, "Save");
    await expect(dialog).toContainText('looks like "m7@example.org"');
    await click(dialog, "Save");
    await expect(dialog).toBeHidden();
    await waitUntilSaved(office);
    expect((await node.get("/v1/state/invoices/152")).serial).toBe(252);
    await typeInto(office, "m1@example.org", "Serial", "402");
    await expect(office.getByText("The next number would be 253.")).toBeVisible();
    await checkAccessibility(office, "grid_jump");
    expect((await node.get("/v1/state/invoices/2")).serial).toBe(102);
    await typeInto(office, "m1@example.org", "Serial", "402");
    await expect.poll(async () => (await node.get("/v1/state/invoices/2")).serial).toBe(402);
  },

  async "a button continues a dated series only if she agrees"({office, node}) {
    await setUpButtons(office, "licences");
    await defineButton(office, "licences", {name: "Warn", add: {"Notices (Licence)": {}}});
    await saveButton(office);
    await goTo(office, "records/licences/L003");
    await click(office.locator(".head"), "Warn");
    await expect(findChanges(office)).toHaveText([/N19-0021/]);
    await expect(
      office.locator("dialog footer").getByRole("button", {name: "Warn"}),
    ).toBeDisabled();
    await checkAccessibility(office, "button_dated");
    await office.getByLabel("Continue with N19-0021").check();
    await confirmButton(office, "Warn");
    await expect(office.getByText("Changed: 1 record.")).toBeVisible();
    expect((await node.get("/v1/state/notices/N19-0021")).licence).toBe("L003");
  },

  async "a button names those who would read a copied value"({office}) {
    await defineButton(office, "donors", {name: "Copy", set: {Motto: "Iban"}});
    await click(office, "Save");
    const warning = office.getByText(/Iban. goes into .*Motto.*anybody, once the view .Thanks/);
    await expect(warning).toBeVisible();
    await checkAccessibility(office, "button_readers");
    await saveButton(office);
    await goTo(office, "records/donors/1");
    await click(office.locator(".head"), "Copy");
    await expect(warning).toBeVisible();
  },

  async "after a restore, no number of the office is given twice"({office, node}) {
    await node.cli("backup", "backup");
    await node.cli("submit", "create_invoice");
    await node.cli("submit", "create_invoice");
    await office.goto("about:blank");
    await node.restore("backup");
    await signIn(office, node);
    await goTo(office, "home");
    const step = office.locator(".todo li", {hasText: "Running numbers of Invoices: Serial"});
    await expect(step).toContainText("The next one would be 403.");
    await checkAccessibility(office, "restore_numbers");
    await step.getByRole("button").click();
    await office.getByRole("dialog").getByLabel("Serial").fill("404");
    await click(office.getByRole("dialog"), "Save");
    await expect(step).toContainText("The next one would be 405.");
  },
};

test("a number means one thing", async ({office, usualRegister: node}) => {
  test.slow();
  for (const [title, step] of Object.entries(STEPS))
    await test.step(title, () => step({office, node}));
});
