// The timeline: a lane for the operator and, for each cluster, one for its mirror state and one per broker and consumer.

const LANE_LEFT = 130, LANE_HEIGHT = 20, LABEL_ROWS = 3;
const SYMBOLS = {request: "▼", fault: "✖", recovery: "○", election: "★", truncation: "✂", lme: "◆", append: "ı",
  read: "ı", seek: "▷", commit: "■", skip: "↷"};
const STATE_COLOURS = {MIRRORING: "#cfe6ff", STOPPED: "#d3f0d5", FAILED: "#ffd0cb", PAUSED: "#e4e4e4", UNKNOWN: "#f3d9f7"};

// drawTimeline draws the events around the cursor. A click calls seek with a position in events.
function drawTimeline(trace, partition, events, cursor, zoom, seek) {
  const svg = byId("timeline");
  svg.replaceChildren();
  const count = Math.ceil(events.length / zoom);
  const first = clamp(cursor - (count >> 1), 0, events.length - count);
  const shown = events.slice(first, first + count);
  const pitch = (WIDTH - LANE_LEFT - 10) / count;
  const x = position => LANE_LEFT + position * pitch;

  let y = 14;
  const lane = (name, style) => {
    y += LANE_HEIGHT;
    label(svg, 0, y, name, style);
    box(svg, LANE_LEFT, y - 4, WIDTH - LANE_LEFT, 1, "rule");
    return y;
  };
  y += 10 * (LABEL_ROWS - 1);
  const operatorLane = lane("Operator", "bold");
  const lanes = new Map();
  for (const cluster of trace.clusters) {
    lanes.set(cluster.name, lane(cluster.name + " mirror state", "bold"));
    const side = partition.sides.find(side => side.cluster === cluster.name);
    drawStates(svg, side?.changes, shown, x, y);
    y += 10;
    for (const broker of cluster.brokers) lanes.set(broker, lane("broker " + broker));
    for (const consumer of Object.values(side?.consumers ?? {})) lanes.set(`${cluster.name}/${consumer.name}`, lane(consumerTitle(consumer)));
  }
  const otherLane = lane("Other nodes", "bold");
  y = drawFaults(svg, trace.faults, shown, x, y);

  const taken = new Set(); // one symbol of a kind per few pixels keeps long runs quick to draw
  shown.forEach((event, i) => {
    const laneY = event.kind === "request" ? operatorLane : lanes.get(event.lane) ?? otherLane;
    const slot = [event.kind, laneY, Math.round(x(i) / 4)].join();
    if (!SYMBOLS[event.kind] || taken.has(slot)) return;
    taken.add(slot);
    label(withTooltip(svg, `${seconds(event)} ${event.node}: ${event.text}`), x(i), laneY, SYMBOLS[event.kind], "middle " + event.kind);
  });
  labelRequests(svg, shown, x, operatorLane);

  shown.forEach((event, i) => {
    if (event.kind !== "violation") return;
    const pin = withTooltip(svg, event.text), leftwards = x(i) > WIDTH / 4;
    box(pin, x(i) - 1, 12, 2, y - 6, "violation");
    label(pin, x(i) - 3, 11, "⚑", "violation");
    if (event.verb !== trace.opening.failure) return;
    label(pin, x(i) + (leftwards ? -7 : 12), 11, event.verb, "violation bold" + (leftwards ? " right" : ""));
  });
  drawAxis(svg, shown, x, y + 26);
  box(svg, x(cursor - first) - 0.75, 14, 1.5, y - 6, "cursor");
  label(svg, x(cursor - first), y + 15, "▲", "cursor middle");
  svg.setAttribute("viewBox", `0 0 ${WIDTH} ${y + 30}`);
  svg.onclick = click => {
    const bounds = svg.getBoundingClientRect();
    seek(first + Math.round(((click.clientX - bounds.left) * WIDTH / bounds.width - LANE_LEFT) / pitch));
  };
}

// drawAxis labels up to ten evenly spaced events with their times. It omits a label that would repeat the previous instant,
// overlap the previous label or cross the right edge.
function drawAxis(svg, shown, x, y) {
  const step = Math.ceil(shown.length / 10);
  const ticks = [...shown.keys()].filter(i => i % step === 0 && shown[i].seconds !== shown[i - step]?.seconds);
  const texts = distinctTimes(ticks.map(i => shown[i].seconds));
  let free = 0; // the right end of the previous label
  ticks.forEach((i, k) => {
    const end = x(i) + 6 * texts[k].length;
    if (x(i) < free || end > WIDTH) return;
    label(svg, x(i), y, texts[k], "small muted");
    free = end;
  });
}

// labelRequests names the operator's requests in rows above their lane. Failovers and failbacks are placed first, so that other
// requests cannot take their room.
function labelRequests(svg, shown, x, laneY) {
  const rank = i => ({stop: 0, start: 1})[shown[i].verb] ?? 2;
  const placed = [];
  for (const i of [...shown.keys()].filter(i => shown[i].kind === "request").sort((a, b) => rank(a) - rank(b))) {
    const verb = shown[i].verb, width = 6 * verb.length + 4, from = Math.min(x(i) - 4, WIDTH - width), to = from + width;
    const rivals = placed.filter(p => p.from < to && from < p.to);
    const row = [...Array(LABEL_ROWS).keys()].find(row => !rivals.some(p => p.row === row));
    if (row === undefined || rivals.some(p => p.verb === verb)) continue;
    placed.push({from, to, row, verb});
    label(svg, from, laneY - 11 - 10 * row, verb, "small request" + (rank(i) < 2 ? " bold" : ""));
  }
}

// drawFaults draws a bar for each fault, in as few rows below y as it can, and returns the last row's y.
function drawFaults(svg, faults, shown, x, y) {
  const position = index => { const i = shown.findIndex(e => e.index >= index); return i < 0 ? shown.length : i; };
  const ends = []; // of the last bar in each row
  for (const fault of faults) {
    if (fault.first > shown.at(-1).index || !fault.active && fault.last < shown[0].index) continue;
    const from = x(position(fault.first)), width = Math.max(4, x(fault.active ? shown.length : position(fault.last)) - from);
    const free = ends.findIndex(end => end + 2 <= from), row = free < 0 ? ends.length : free;
    ends[row] = from + width;
    const bar = withTooltip(svg, fault.text), top = y + 8 + 16 * row;
    box(bar, from, top, width, 14, "outage");
    if (width > 40) label(bar, from + 3, top + 11, shortened(fault.text, width / 5.6), "small");
  }
  if (ends.length) label(svg, 0, y + 19, "Faults", "bold");
  return y + 16 * ends.length + (ends.length ? 4 : 0);
}

function drawStates(svg, changes, shown, x, y) {
  const states = shown.map(event => asOf(changes, event.index)?.state);
  for (let from = 0, to = 1; to <= states.length; to++) {
    const state = states[from], width = x(to) - x(from);
    if (states[to] === state) continue;
    if (state) {
      const lasted = (shown[to] ?? shown.at(-1)).seconds - shown[from].seconds;
      const duration = roughly(lasted);
      const band = withTooltip(svg, `${state} for ${duration}`), room = Math.floor(width / 5);
      box(band, x(from), y - 12, width, 26, "box", STATE_COLOURS[state] ?? "#ffedb8");
      const name = state.length <= room ? state : state.slice(0, room - 1) + "…";
      if (room > 1) fittedLabel(band, x(from) + width / 2, y - 1, name, width - 4, "small");
      if (room >= duration.length) fittedLabel(band, x(from) + width / 2, y + 10, duration, width - 4, "small muted");
    }
    from = to;
  }
}
