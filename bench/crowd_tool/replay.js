// SPDX-License-Identifier: Apache-2.0
// Reads the plan that bench/crowd.py makes, plays its crowd, and prints the figures as JSON.
import {readFileSync} from "node:fs";
import {json} from "node:stream/consumers";
import {sleep} from "../../clients/js/src/time.js";
import {Tab, statuses} from "./tab.js";

const TICKS_PER_SECOND = 100;
const READING_SECONDS = 3; // a student stays on the page of her course
const AT_HOME = "home after another's change";
const WAIT_SECONDS_MAX = 30; // for what is under way at the end of a phase

const plan = /** @type {any} */ (await json(process.stdin));
/** @type {Record<string, number>} */
const figures = {};
let enrolments = 0;

function readProcessorSeconds() {
  const fields = readFileSync(`/proc/${plan.pid}/stat`, "utf8").split(") ")[1].split(" ");
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
}
const readMemory = () =>
  Number(/RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${plan.pid}/status`, "utf8"))?.[1]) / 1024;
const readSeconds = () => performance.now() / 1000;
const countAnswers = (/** @type {number[]} */ ...wanted) =>
  wanted.reduce((sum, status) => sum + (statuses.get(status) ?? 0), 0);

/**
 * Begins tasks at a rate, and returns their results, with Infinity for a failure.
 * @param {string} name @param {number} count @param {number} rate @param {(index: number) => Promise<number>} task
 */
async function runPhase(name, count, rate, task) {
  statuses.clear();
  const [start, used, own] = [readSeconds(), readProcessorSeconds(), process.cpuUsage()];
  const results = Array.from({length: Math.ceil(count)}, () => Infinity);
  const running = [];
  for (const index of results.keys()) {
    running.push(task(index).then((seconds) => (results[index] = seconds), () => {}));
    await sleep(start + (index + 1) / rate - readSeconds());
  }
  figures[`${name}: cores of the node`] = (readProcessorSeconds() - used) / (readSeconds() - start);
  figures[`${name}: answers per second`] = countAnswers(200) / (readSeconds() - start);
  const {user, system} = process.cpuUsage(own);
  figures[`${name}: cores of the replay`] = (user + system) / 1e6 / (readSeconds() - start);
  await Promise.race([Promise.all(running), sleep(WAIT_SECONDS_MAX)]);
  figures[`${name}: failed`] = results.filter((one) => one === Infinity).length;
  figures[`${name}: refused with 429 or 503`] = countAnswers(429, 503);
  figures[`${name}: 502 or no answer`] = countAnswers(0, 502);
  figures[`${name}: other errors`] = countAnswers(400, 401, 403, 404, 500);
  return results;
}

/** Returns the seconds from the click until the enrolment is final. @param {Tab} tab */
async function enrol(tab, student = tab.person.name) {
  const start = readSeconds();
  const {id} = await tab.client.submit({action: "enrol_student", course: tab.course, student});
  for (const end = start + WAIT_SECONDS_MAX; readSeconds() < end; ) {
    const query = {wait: "saved", timeout: 2};
    const {final, failure} = await tab.client.request(`/v1/transactions/${id}`, {query});
    if (failure) break;
    if (final) return readSeconds() - start;
  }
  return Infinity;
}

/** Chooses a student, and a course that she has not taken. */
function chooseNext() {
  const tab = students[enrolments % students.length];
  const round = Math.floor(enrolments++ / students.length);
  tab.course = `C${((Number(tab.person.name.slice(1)) + 20 + round) % plan.courses) + 1}`;
  return tab;
}

async function visitCourse() {
  const tab = chooseNext();
  const steps = /** @type {import("./tab.js").Recorded[]} */ (plan.steps.enrolment);
  const submission = steps.findIndex(({target}) => target === "/v1/tokens");
  tab.afterEvent = "course after another's change";
  await tab.replay("course");
  tab.afterEvent = ""; // The step has what follows her own change.
  const start = readSeconds();
  await tab.send(steps.slice(0, submission).filter(({target}) => !target.includes("/wallets/")));
  const seconds = readSeconds() - start + (await enrol(tab));
  await tab.send(steps.slice(submission));
  tab.afterEvent = "course after another's change";
  await sleep(READING_SECONDS);
  tab.afterEvent = AT_HOME;
  await tab.replay("home");
  return seconds;
}

/** @type {Tab[]} */
const students = [];
const signInStart = readSeconds();
await runPhase("sign-ins", plan.students.length, plan.rate, async (index) => {
  const tab = new Tab(plan, plan.students[index]);
  students.push(tab);
  await tab.replay("first load");
  await tab.signIn();
  await tab.replay("sign-in");
  tab.afterEvent = AT_HOME;
  void tab.idle();
  return 0;
});
figures["sign-ins, s"] = readSeconds() - signInStart;

const times = await runPhase("enrolments", plan.rate * plan.seconds, plan.rate, visitCourse);
figures["enrolments within a second, %"] = (100 * times.filter((one) => one <= 1).length) / times.length;
const sorted = [...times].sort((a, b) => a - b);
figures["enrolments, median, s"] = sorted[Math.floor(sorted.length / 2)];
figures["enrolments, 99th percentile, s"] = sorted[Math.floor(0.99 * sorted.length)];
figures["memory before the overload, MiB"] = readMemory();

let isOverloaded = true;
/** @param {Tab} tab */
async function readWithoutPause(tab) {
  const requests = plan.steps.home.filter((/** @type {any} */ one) => !one.target.includes("/events"));
  while (isOverloaded) await tab.send(requests);
}
// If a tenth of the readers gets as many answers as all do, they are ten times too many.
const tenth = students.length / 10;
const readers = students.slice(0, tenth).map(readWithoutPause);
await runPhase("a tenth of the overload", plan.seconds / 3, 1, () => enrol(chooseNext()));
readers.push(...students.slice(tenth).map(readWithoutPause));
const delays = await runPhase("overload", plan.seconds / 3, 1, () => enrol(chooseNext()));
figures["overload: slowest enrolment, s"] = Math.max(0, ...delays.filter(Number.isFinite));
figures["memory in the overload, MiB"] = readMemory();
isOverloaded = false;
for (const tab of students) tab.close();
await Promise.all(readers);

const writer = new Tab(plan, plan.clerks[0]);
const recoveryStart = readSeconds();
await writer.signIn();
await writer.send(plan.steps.grid.filter((/** @type {any} */ one) => one.target.includes("/private/")));
figures["first sign-in and grid afterwards, s"] = readSeconds() - recoveryStart;

for (const person of plan.clerks) {
  const tab = new Tab(plan, person);
  await tab.signIn();
  await tab.send([{method: "GET", target: "/v1/status", body: null, at: 0}]);
  await tab.send(plan.steps.grid.filter((/** @type {any} */ one) => one.target.includes("/events")).slice(-1));
  tab.afterEvent = "grid after another's change";
}
await runPhase("grids", plan.seconds / 3, 1, () => {
  const {course, person} = chooseNext();
  writer.course = course;
  return enrol(writer, person.name);
});
console.log(JSON.stringify(figures));
process.exit();
