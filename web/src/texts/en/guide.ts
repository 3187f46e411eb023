// SPDX-License-Identifier: Apache-2.0
// English texts of the guide.
import en from "../en";

const texts = {
  guide: {
    introduction: "Each change names its author.",
    /** Each task has a title and steps. */
    tasks: {
      signOn: [
        "Sign in",
        "Choose the first button, and sign in with your usual account.",
        "You stay signed in after a reload, and in all tabs.",
        "Sign out under Settings when you leave. Closing the browser is not enough.",
      ],
      signIn: [
        "Sign in",
        "Choose your wallet file and type its passphrase.",
        "Give neither to anyone. With both, others can act as you.",
        "With “Use a passkey next time”, one touch is enough on this computer. Keep the file.",
        "Sign out under Settings when you leave.",
      ],
      add: [
        "Add a record",
        "Open its table in the menu, and choose the button that adds one.",
        "Fill in the form. To refer to another record, type a part of its name.",
        "Save.",
      ],
      cells: [
        "Work in the table",
        "Go to a cell, and type or press Enter. Leaving the row saves it.",
        "If rows need a reason, they wait. Ctrl+Enter saves them all with one.",
        "The last row adds a record. Space opens a record.",
        "Ctrl+Z undoes a change. The history shows both.",
      ],
      filter: [
        "Find the right records",
        "Open the table, or one of the views below it in the menu.",
        "Choose Filter, a column and a condition. A heading sorts, and its arrow hides it.",
        "Columns and Group by arrange the rest. Save as view puts the result into the menu.",
        "In a grouped table, Chart shows the totals as bars or as a line.",
      ],
      several: [
        "Change several records",
        "Tick their rows, or all matches in the heading.",
        "Choose an action in the bar that appears, and confirm it.",
        "If a record is refused, the application says why. The action is done for the others.",
      ],
      design: [
        "Make or change a register",
        "Choose New register, and drop a spreadsheet. Its tables can also join a register that exists.",
        "Look at the tables, answer any questions, and confirm what is not private. Adjust has the rest.",
        "For views, checks and further tables, choose More and Change the register above a table.",
      ],
      columns: [
        "Add or change a column",
        "Choose the arrow in its heading, or + after the last heading.",
        "A column of the type Formula calculates, for example, Amount - SUM(Payments.Amount).",
        "Read what changes, and apply it.",
      ],
      correct: [
        "Correct a record",
        "Press / and type a name or an ID.",
        "Open the record and choose Correct.",
        "Save. The history shows your change.",
      ],
      signOff: [
        "Sign a record",
        "Open the record, and choose Sign under Sign-offs.",
        "Check the values, and confirm with your passphrase, passkey or account.",
        "After a mistake, choose Withdraw sign-off, and give the reason.",
      ],
      import: [
        "Import a table",
        "Drop your .xlsx, .ods or CSV file on Import.",
        "Match the columns, and correct the marked rows.",
        "Confirm. If it is interrupted, import the same file again.",
      ],
      request: [
        "Answer a data request",
        "Open the record and choose All data under More.",
        "Export it, or delete the private values.",
        "What is not private stays permanently, so never type a name into such a field.",
      ],
    },
    saving: "Saving",
    saved:
      "A change is normally saved in a moment, and then stays. " +
      "A record without a badge is saved.",
    badges: "If you see another badge",
    states: {
      waiting: "The change is on its way. Keep this tab open.",
      saved: "The change is in the records, and you can go on. It is not confirmed yet.",
      alone: "It has no second copy yet. The server must stay on.",
      refused: "Nothing was changed. The “Your changes” page says why.",
    },
    trouble: "If something goes wrong",
    answers: [
      ["The server does not answer.", "Keep this tab open. What you save is sent later."],
      ["A colleague changed it too.", "You see both changes, and choose which one to keep."],
      [
        "Names or buttons are missing.",
        "Sign in at the address of your own office. If that does not help, ask for a role.",
      ],
      [
        "Your wallet or passphrase is lost.",
        "Tell an admin at once, who can replace your key. " +
          "In an organisation, your manager lets in a new wallet instead.",
      ],
    ],
  },
};
Object.assign(en, texts);

export type GuideTexts = typeof texts;
