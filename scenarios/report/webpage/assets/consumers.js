// The consumer strips: below a cluster's replicas, one row for each consumer or group.

const consumerTitle = consumer => (consumer.group ? "group " : "consumer ") + consumer.name;
const upTo = (changes, index) => (changes ?? []).filter(change => change.index <= index);

// drawConsumer draws a consumer as it was at an event index, and returns the height that it took.
function drawConsumer(svg, y, side, consumer, index, scale) {
  const status = asOf(consumer.changes, index);
  if (!status) return 0;
  const row = shape(svg, "g", {transform: `translate(0 ${y + 12})`, "data-consumer": `${side.cluster}/${consumer.name}`});
  const committed = status.committed < 0 ? "" : `committed ${status.committed}` + (status.committedEpoch < 0 ? "" : "@" + status.committedEpoch);
  label(row, 10, 8, consumerTitle(consumer));
  label(row, 10, 21, [status.position >= 0 && `position ${status.position}`, committed].filter(Boolean).join(", "), "small muted");
  const counts = [status.skipped && `${status.skipped} skipped`, status.readAgain && `${status.readAgain} read again`].filter(Boolean);
  label(row, 10, 33, counts.join(", "), "small bold" + (status.skipped ? " skip" : ""));

  const bar = ({from, to}, top, style, caption) => {
    const x = scale.x(from), width = scale.x(to) - x;
    if (width <= 0) return;
    const group = withTooltip(row, `offsets ${from}-${to - 1}: ${caption}`);
    box(group, x + 1, top, Math.max(1, width - 2), 13, style);
    if (width > 30) fittedLabel(group, x + width / 2, top + 10, caption, width - 5, "small");
  };
  const {kept, truncated} = readsOf(consumer, side, index);
  for (const range of kept) bar(range, 0, "was-read", "read");
  for (const range of truncated) bar(range, 15, "gap", "read, then truncated");
  for (const {value} of upTo(consumer.skips, index)) bar(value, 0, "was-skipped", "skipped");
  if (committed && scale.shows(status.committed)) {
    box(row, scale.x(status.committed) - 1, -10, 2, 38, "commit");
    label(row, scale.x(status.committed) + (status.committed > scale.first ? -4 : 4), -2, committed,
      "small bold commit" + (status.committed > scale.first ? " right" : ""));
  }
  if (status.position >= 0 && scale.shows(status.position)) label(row, scale.x(status.position) + 3, 11, "▷", "seek");
  return 52;
}

// readsOf returns the ranges that a consumer has read, split by whether the broker that served them has truncated them since.
function readsOf(consumer, side, index) {
  const kept = [], truncated = [];
  const add = (ranges, from, to) => {
    const last = ranges.at(-1);
    if (last?.to === from) last.to = Math.max(from, to);
    else if (from < to) ranges.push({from, to});
  };
  const truncations = new Map(Object.values(side.replicas).map(replica => [replica.broker, upTo(replica.truncations, index)]));
  for (const {index: readAt, value: {from, to, broker}} of upTo(consumer.reads, index)) {
    const later = (truncations.get(broker) ?? []).filter(change => change.index > readAt);
    const end = clamp(Math.min(...later.map(change => change.value.to)), from, to);
    add(kept, from, end);
    add(truncated, end, to);
  }
  return {kept, truncated};
}
