// The log strips: one row of offsets per replica.

const STRIP_LEFT = 190, MOST_OFFSETS = 22;
const EPOCH_COLOURS = ["#cfe6ff", "#ffdfb0", "#c8efd4", "#ecd5f7", "#fff3a8", "#c3eef0", "#ffd3dc", "#e0e0d0"];

// drawLogs draws count offsets of the partition's replicas, from first on, as they were at an event index.
// Up to MOST_OFFSETS each offset has a cell. Beyond that, a cell is a range of one epoch and origin.
function drawLogs(partition, index, first, count) {
  const svg = byId("logs");
  svg.replaceChildren();
  const width = (WIDTH - STRIP_LEFT - 50) / count;
  const scale = {
    first, end: first + count, width, detailed: count <= MOST_OFFSETS,
    x: offset => STRIP_LEFT + clamp(offset - first, 0, count) * width,
    shows: offset => offset >= first && offset <= first + count,
    colour: epoch => EPOCH_COLOURS[partition.epochs.indexOf(epoch) % EPOCH_COLOURS.length],
  };
  const contents = new Map(); // offset -> the different batches that replicas hold there
  let y = 16;
  for (const side of partition.sides) {
    const status = asOf(side.changes, index);
    if (!status) continue;
    label(svg, 0, y + 14, describeSide(side, status), "bold");
    y += 20;
    for (const replica of Object.values(side.replicas)) {
      const log = asOf(replica.changes, index);
      if (!log) continue;
      const batches = replica.batches.filter(batch => batch.added <= index && !(batch.removed <= index)).sort((a, b) => a.base - b.base);
      const row = shape(svg, "g", {transform: `translate(0 ${y + 12})`, "data-broker": replica.broker});
      const lesserRole = log.oldLeader ? "old leader" : log.inSync ? "follower" : "out of the ISR";
      const role = log.down ? "down" : status.leader === replica.broker ? "leader" : lesserRole;
      label(row, 10, 12, `${replica.broker} · ${role}`);
      label(row, 10, 26, `start ${log.start}, HW ${log.highWatermark}, end ${log.end}`, "small muted");
      drawCells(row, cellsOf(batches, log, scale, contents), log, scale);
      drawMarkers(row, batches, log, status, scale);
      y += 45 + drawTruncation(row, asOf(replica.truncations, index), scale);
    }
    for (const consumer of Object.values(side.consumers)) y += drawConsumer(svg, y, side, consumer, index, scale);
  }
  label(svg, STRIP_LEFT - 8, 12, "offset", "right muted");
  const differing = [...contents.keys()].filter(offset => contents.get(offset).size > 1);
  for (let offset = first, step = Math.ceil(count / MOST_OFFSETS); offset < scale.end; offset += step) {
    const differs = differing.some(o => o >= offset && o < offset + step);
    label(svg, scale.x(offset) + width / 2, 12, offset + (differs ? "≠" : ""), differs ? "middle bold violation" : "middle muted");
  }
  svg.setAttribute("viewBox", `0 0 ${WIDTH} ${y + 4}`);
}

function describeSide(side, status) {
  const parts = [`Cluster ${side.cluster}`, status.summary || "not a mirror", `leader epoch ${status.leaderEpoch}`];
  if (status.lmeSource) parts.push(`${status.lme < 0 ? "no LME" : "LME " + status.lme} ${status.lmeSource}`);
  return parts.join(" · ");
}

// cellsOf splits a replica's batches into cells, and adds what the replica holds to contents.
function cellsOf(batches, log, scale, contents) {
  const cells = [];
  for (const batch of batches) {
    const end = Math.min(batch.last + 1, scale.end);
    const marker = scale.detailed ? batch.kind !== "data" : batch.kind === "reset";
    const caption = marker ? batch.kind : batch.origin + (scale.detailed && batch.transactional ? " txn" : "");
    for (let from = Math.max(batch.base, log.start, scale.first), to; from < end; from = to) {
      to = scale.detailed || batch.deltas ? from + 1 : end;
      if (batch.deltas && !batch.deltas.includes(from - batch.base)) continue;
      contents.set(from, (contents.get(from) ?? new Set()).add(batch.content));
      const last = cells.at(-1);
      if (!scale.detailed && last?.to === from && last.batch.epoch === batch.epoch && last.caption === caption) last.to = to;
      else cells.push({from, to, batch, marker, caption});
    }
  }
  return cells;
}

function drawGaps(row, cells, log, scale) {
  let from = log.start;
  for (const cell of [...cells, {from: log.end}]) {
    const x = scale.x(from), width = scale.x(cell.from) - x;
    if (width > 2) box(withTooltip(row, "gap"), x + 1, 0, width - 2, 30, "gap");
    if (width > 24) label(row, x + width / 2, 19, width > 120 ? "gap: no records" : "gap", "middle bold");
    from = cell.to;
  }
}

function drawCells(row, cells, log, scale) {
  drawGaps(row, cells, log, scale);
  for (const {from, to, batch, marker, caption} of cells) {
    const x = scale.x(from), width = scale.x(to) - x, offsets = to - from > 1 ? `offsets ${from}-${to - 1}` : `offset ${from}`;
    const cell = withTooltip(row, `${offsets}: ${marker ? caption + " marker, " : ""}leader epoch ${batch.epoch}, written on ${batch.origin}`);
    cell.classList.add("cell");
    box(cell, x + 1, 0, Math.max(1, width - 2), 30, marker ? "control" : "box", scale.colour(batch.epoch));
    if (width < 24) continue;
    fittedLabel(cell, x + width / 2, 13, "e" + batch.epoch, width - 5);
    fittedLabel(cell, x + width / 2, 25, caption, width - 5, "small");
  }
  if (log.start < Math.min(scale.first, log.end)) label(row, STRIP_LEFT - 3, 18, "…", "right");
  if (log.end > scale.end) label(row, scale.x(scale.end) + 4, 18, "…");
}

function drawMarkers(row, batches, log, status, scale) {
  if (scale.shows(log.highWatermark)) {
    box(row, scale.x(log.highWatermark), -10, 2, 40, "");
    label(row, scale.x(log.highWatermark) + 4, -2, "HW", "small bold");
  }
  const epochEnd = batches.find(batch => batch.epoch > status.lme)?.base ?? log.end;
  const lmeEnd = status.lmeOffset < 0 ? epochEnd : Math.min(epochEnd, status.lmeOffset);
  if (status.lmeSource && status.lme >= 0 && lmeEnd > log.start && scale.shows(lmeEnd)) {
    box(row, scale.x(lmeEnd) - 2, -10, 2, 40, "lme");
    label(row, scale.x(lmeEnd) - 4, -2, "LME", "small bold right lme");
  }
}

// drawTruncation draws the removed range below a strip and returns the height that it took.
function drawTruncation(row, truncation, scale) {
  if (!truncation) return 0;
  const from = scale.x(truncation.to), text = `✂ truncated from ${truncation.from} to ${truncation.to} at ${seconds(truncation)}`;
  box(row, from, 33, scale.x(truncation.from) - from, 13, "removed");
  if (from > STRIP_LEFT + 50) label(row, from - 4, 43, text, "small truncation right");
  else label(row, from + 4, 43, text, "small truncation");
  return 16;
}
