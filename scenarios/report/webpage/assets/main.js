// Loads the trace and connects the controls to the pictures.

const packed = Uint8Array.from(atob(JSON.parse(byId("trace").textContent)), c => c.charCodeAt(0));
const trace = await new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"))).json();
const isKey = event => event.firstRead || !["append", "read", "detail"].includes(event.kind);

// Of a consumer's reads, only the first from each new position is a key event.
const moved = new Set();
for (const event of trace.events) {
  if (event.kind === "seek") moved.add(`${event.lane} ${event.partition}`);
  if (event.kind === "read") event.firstRead = moved.delete(`${event.lane} ${event.partition}`);
}

trace.messages.forEach((message, number) => message.number = number);

const who = event => event.role ? `${event.node} (${event.role})` : event.node;

let partition; // the selected one
let events; // those of the partition or of no partition, and every violation
let messages; // likewise
let cursor; // position in events

// select shows a partition at the given event of the trace, or at the partition's last event before it.
function select(number, event) {
  byId("partition").selectedIndex = number;
  partition = trace.partitions[number] ?? {sides: [], end: 0};
  events = trace.events.filter(e => e.partition === number || e.partition < 0 || e.kind === "violation");
  messages = trace.messages.filter(m => !m.about || m.about.some(subject => isAbout(partition, subject)));
  byId("time").max = events.length - 1;
  byId("offset").max = Math.max(0, partition.end - MOST_OFFSETS);
  byId("offsets").hidden = partition.end <= MOST_OFFSETS;
  seek(events.includes(event) ? events.indexOf(event) : events.findLastIndex(e => e.index <= event.index));
}

function seek(position) {
  cursor = clamp(position, 0, events.length - 1);
  const event = events[cursor];
  byId("time").value = cursor;
  byId("time").setAttribute("aria-valuetext", seconds(event));
  byId("now").replaceChildren(`#${event.index} · ${seconds(event)} · ${who(event)} · `, ...prose(event.text));
  const offset = events.findLast((e, i) => i <= cursor && e.offset >= 0)?.offset ?? 0;
  const inView = offset - byId("offset").valueAsNumber;
  if (inView < 2 || inView > MOST_OFFSETS - 4) byId("offset").value = offset - MOST_OFFSETS / 2;
  redraw();
  rememberMoment();
}

// The URL's fragment keeps the partition and the moment, such as #event=3662&partition=t-0. Several rows can share an event number,
// and row counts them. Browsers limit how often a page may change its URL, so a dragged slider changes it once.
let urlTimer;
function rememberMoment() {
  clearTimeout(urlTimer);
  const event = events[cursor], row = trace.events.filter(e => e.index === event.index).indexOf(event);
  const moment = new URLSearchParams({event: event.index, ...row && {row}, ...partition.name && {partition: partition.name}});
  urlTimer = setTimeout(() => history.replaceState(null, "", "#" + moment), 100);
}

// openMoment shows the moment of the URL, or else the cause of the failure.
function openMoment() {
  const moment = new URLSearchParams(location.hash.slice(1)), index = Number(moment.get("event") ?? NaN);
  const number = trace.partitions.findIndex(p => p.name === moment.get("partition"));
  const event = trace.events.filter(e => e.index === index)[moment.get("row") ?? 0] ?? trace.events.findLast(e => e.index <= index);
  const own = event?.partition >= 0 ? event.partition : trace.opening.partition;
  select(number < 0 ? own : number, event ?? trace.events[trace.opening.event]);
}

function redraw() {
  drawTimeline(trace, partition, events, cursor, Number(byId("zoom").value), seek);
  byId("offset").disabled = !byId("detail").checked;
  if (byId("detail").checked) drawLogs(partition, events[cursor].index, byId("offset").valueAsNumber, MOST_OFFSETS);
  else drawLogs(partition, events[cursor].index, 0, Math.max(10, partition.end));
  drawSequence(trace, events, cursor, messages, seek);
  showState(trace, partition, events[cursor], messages);
  const keyOnly = byId("key").checked;
  const listed = [...events.keys()].filter(i => i === cursor || !keyOnly || isKey(events[i]));
  const first = Math.max(0, listed.indexOf(cursor) - 12);
  byId("events").replaceChildren();
  for (const i of listed.slice(first, first + 17)) {
    const row = byId("events").insertRow(), event = events[i];
    for (const text of ["#" + event.index, seconds(event), who(event), event.text]) row.insertCell().append(...prose(text));
    row.className = event.kind + (i > cursor ? " future" : "");
    if (i === cursor) row.setAttribute("aria-current", "step");
    row.onclick = () => seek(i);
  }
}

const show = event => select(event.partition < 0 ? byId("partition").selectedIndex : event.partition, event);

for (const p of trace.partitions) byId("partition").add(new Option(p.name));
byId("partition").onchange = () => select(byId("partition").selectedIndex, events[cursor]);
byId("time").oninput = () => seek(byId("time").valueAsNumber);
byId("previous").onclick = () => seek(events.findLastIndex((e, i) => i < cursor && isKey(e)));
byId("next").onclick = () => seek(Math.max(cursor, events.findIndex((e, i) => i > cursor && isKey(e))));
byId("earlier").onclick = () => seek(cursor - 1);
byId("later").onclick = () => seek(cursor + 1);
byId("zoom").onchange = byId("key").onchange = byId("detail").onchange = byId("offset").oninput = redraw;
for (const button of document.querySelectorAll("[data-event]")) button.onclick = () => show(trace.events[button.dataset.event]);
onhashchange = openMoment;
openMoment();
