// SPDX-License-Identifier: Apache-2.0
// The picture of a sheet in New register and Import.

export const findPicture = (page, sheet) =>
  page.getByRole("table", {name: `The rows of ${sheet}`, exact: true});

export const findState = (picture, row) => picture.locator(`[data-row="${row}"] .row-state`);

export async function chooseRow(picture, row, choice) {
  await findState(picture, row).hover();
  await picture.getByRole("button", {name: choice, exact: true}).click();
}
