// SPDX-License-Identifier: Apache-2.0
// English texts about organisations that join with a node, and about the loss of a node.
import en from "../en";

const texts = {
  invitation: {
    send: "Send this link. With it, one command makes the organisation’s manager and its node.",
    noPeers: "Nodes on other computers cannot reach this one. Start it with --listen 0.0.0.0.",
    withoutNode: "An organisation without a node of its own",
    title: "Your organisation is invited",
    run: "Run this command on your server. Replace NAME with its host name.",
    next:
      "It prints a link to a form, in which you name your organisation and make your wallet. " +
      "You then tell one code to the person who invited you.",
    addServer: "Add a server",
    serverNext:
      "It prints a link to a page with a code. A manager of your organisation compares the code " +
      "here, and ticks what the server may read.",
    serverOf: (id: string) => `This server will belong to the organisation “${id}”.`,
    serverName: "Name of this server",
    tellManager: (id: string, url: string) =>
      `Tell this code to a manager of “${id}”, who finds the request at ${url}:`,
    serverContinues: "You can close this page. The server starts when it is admitted.",
    serverDeclined: "Talk to a manager of your organisation. You can then ask again.",
    trial: "To try it on your own computer, leave out sudo and --domain NAME.",
    manual: "Read the manual",

    join: (network: string) => `Join “${network}”`,
    onlyManager: "You will be the only manager of your organisation.",
    problem: "The inviting node causes a problem. This node keeps trying.",
    declined:
      "Talk to the person who invited you. The name or the ID may be taken. You can then " +
      "ask again.",
    noNews:
      "This page gets no news now. On the server, “jotchain status” says whether the " +
      "request still waits.",
    starting:
      "Your node is starting. If that takes long, “jotchain status” on the server says why.",
    ready: "Your node is ready",

    asks: (person: string, name: string) =>
      `“${person}” asks to join with the new organisation “${name}” and its node.`,
    review: "Review",
    takenName: "An organisation has this name already.",
    askAgain: "Decline the request, and ask for another one.",
    node: "Its node",
    promote: "Make it a miner and a witness",
    safe: "The network keeps working if one node is offline.",
    early:
      "Not yet recommended: the network could stop whenever this node is offline. Home " +
      "offers it when three nodes run.",
    admit: "Same code: let in",
  },

  upkeep: {
    cutOff:
      "The network refuses this node. You see old records, and changes are not saved. " +
      "If your organisation has left or is suspended, its operator can still export its own " +
      "values. Otherwise, ask an admin.",
    stalled: "New changes can still be undone.",
    stalledAdvice:
      "This node reaches too few of the others. You can go on working, but look at “Your " +
      "changes” when this message has gone.",
    works: "The node reports no problem.",
    hasAdvice: "The node has advice for the person who runs it.",
    connected: (count: number): string =>
      `${count} other ${count === 1 ? "node is" : "nodes are"} connected`,
    members: (count: number): string => `${count} ${count === 1 ? "participant" : "participants"}`,
  },
  survival: {
    title: "If a node is lost",
    backedUp: "The backups would bring this node back.",
    backedUpDetails: "Each change reaches them within a minute. Keep the recovery sheet safe.",
    yes: (name: string) => `The network would survive the loss of “${name}”.`,
    no: (name: string) => `The network depends on the node “${name}”.`,
    gaps: {
      mining: "Without it, nothing could be saved.",
      finality: "Without it, no change would become final.",
      values: "Some private values are only there.",
      files: "Some files are only there.",
      admins: "The admins need its wallet for their approvals.",
    },
    twoWitnesses: "With two witnesses, nothing becomes final while either is offline.",
    missed: (names: string) => `No contact with ${names}`,
    silent: (names: string) => `No votes from ${names}`,
    missedAdvice: "Changes need the votes of the witnesses. Ask the operator to check the node.",
    missedLast: "The next failure can stop the network. Ask the operator to check the node.",
    next: "Next step:",
    steps: {
      start: (names: string) =>
        `Wait for ${names}. A miner or witness must run with --mine, and be connected.`,
      invite: (_names: string) =>
        "Invite an organisation that runs a node. The network needs three.",
      promote: (names: string) => `Let ${names} share the work of the first node.`,
      connect: (names: string) =>
        `Other nodes reach each other only through ${names}. Let the operator of a further node ` +
        "make its HTTPS address reachable for the others.",
      grant: (names: string) =>
        `Allow the organisation of ${names} to read the private values, ` +
        "so that its node can keep them.",
      read: (names: string) => `Let ${names} read and keep the private values.`,
      backup: (_names: string) =>
        "Back up this node. Other nodes keep your organisation’s private " +
        "values encrypted, and only its key opens them.",
      files: (_names: string) =>
        "Let another node keep the files. Its operator sets --keep-files all, " +
        "and a --file-quota that is large enough.",
      admins: (names: string) =>
        `Have three admins${names && `, for example with ${names}`}. ` +
        "Proposals then need two, and one lost wallet does no harm.",
      manager: (_names: string) =>
        "Make a colleague a second manager. If the only manager loses the wallet, nobody can " +
        "change your staff until the admins have appointed another.",
      alone: (_names: string) =>
        "Start this node without --alone. If it is cut off, it mines blocks " +
        "that the others replace.",
    },
    opensToNode: (node: string) => `Everyone who runs ${node} could then read:`,
    opensToOrganisation: (name: string) =>
      `${name}, and any staff whom its managers choose, could then read:`,
    give: (roles: string) => `Give the roles: ${roles}`,
    byAdmin: "An admin can do this.",
    byManager: (name: string) => `A manager of ${name} can do this.`,
    ownNode: (node: string, name: string) =>
      `If ${name} runs this node, add “${node}” to its ` +
      "staff. The node can then read your private values. If you have no roles yet, you get " +
      "those of your organisation.",
    addNode: "Add this node to your organisation",
  },
};
Object.assign(en, texts);

export type InvitationTexts = typeof texts;
