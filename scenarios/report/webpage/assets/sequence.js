// The sequence diagram: the messages and events around the selected event, with one lane per node that takes part.

const ROWS_BEFORE = 14, ROWS_AFTER = 6, ROW_HEIGHT = 27, SEQUENCE_LEFT = 130;

// isAbout reports whether a message that names a partition or a topic concerns the given partition.
function isAbout(partition, subject) {
  const own = partition.name?.split(" ")[0];
  return subject.partition ? subject.partition === own : subject.topic === own?.replace(/-\d+$/, "");
}

const messageText = m => [m.name, m.fate && `[${m.fate}]`, m.text].filter(Boolean).join(" ");

// rowsAround merges events and messages. A message's event number is that of the last event before it.
// So is that of a leader's exchange, which also says how many messages precede it.
function rowsAround(events, cursor, messages) {
  const next = messages.findIndex(m => m.event >= events[cursor].index && m.number >= (events[cursor].messages ?? 0));
  const split = next < 0 ? messages.length : next;
  const placed = (event, position) => "messages" in event
    ? {event, position, order: event.index + 0.5, among: event.messages - 0.5}
    : {event, position, order: event.index, among: 0};
  const near = [
    ...events.map(placed).slice(Math.max(0, cursor - ROWS_BEFORE), cursor + ROWS_AFTER + 1),
    ...messages.slice(Math.max(0, split - ROWS_BEFORE), split + ROWS_AFTER)
      .map(message => ({message, order: message.event + 0.5, among: message.number})),
  ].sort((a, b) => a.order - b.order || a.among - b.among);
  const selected = near.findIndex(row => row.position === cursor);
  return near.slice(Math.max(0, selected - ROWS_BEFORE), selected + ROWS_AFTER + 1);
}

// drawSequence draws the rows around the cursor. A click on an event calls seek with its position.
function drawSequence(trace, events, cursor, messages, seek) {
  const svg = byId("sequence"), rows = rowsAround(events, cursor, messages);
  svg.replaceChildren();
  const involved = new Set(rows.flatMap(({event, message}) => message ? [message.node, message.to] : [event.node]));
  if (events[cursor] === trace.events[trace.opening.event]) trace.opening.brokers.forEach(broker => involved.add(broker));
  const nodes = trace.nodes.filter(node => involved.has(node));
  const pitch = (WIDTH - SEQUENCE_LEFT) / Math.max(nodes.length, 2), x = node => SEQUENCE_LEFT + (nodes.indexOf(node) + 0.5) * pitch;
  const height = 30 + rows.length * ROW_HEIGHT;
  box(svg, 0, 26 + rows.findIndex(row => row.position === cursor) * ROW_HEIGHT, WIDTH, ROW_HEIGHT, "selected");
  for (const node of nodes) {
    label(svg, x(node), 14, node, "middle bold lane");
    box(svg, x(node) - 0.5, 20, 1, height - 20, "rule");
  }
  // caption starts at left, or further left if the text would not fit.
  const caption = (parent, left, y, text, style) => {
    const node = label(parent, left, y, text, style), room = WIDTH - SEQUENCE_LEFT;
    node.textContent = shortened(text, Math.floor(0.97 * text.length * room / node.getComputedTextLength()));
    node.setAttribute("x", clamp(left, SEQUENCE_LEFT, WIDTH - node.getComputedTextLength() - 2));
  };
  rows.forEach(({event, message, position}, i) => {
    const y = 44 + i * ROW_HEIGHT;
    label(svg, 0, y, message ? seconds({seconds: message.time_us / 1e6}) : `${seconds(event)} #${event.index}`, "small muted");
    if (message) {
      const from = x(message.node), to = x(message.to), arrow = withTooltip(svg, `${message.node} → ${message.to}: ${messageText(message)}`);
      drawArrow(arrow, from, to, y + 4, message);
      caption(arrow, Math.min(from, to) + 8, y - 2, messageText(message), message.dropped ? "message fault" : "message");
      return;
    }
    const note = withTooltip(svg, event.text), onLane = nodes.includes(event.node);
    note.setAttribute("class", "note");
    note.onclick = () => seek(position);
    if (onLane) shape(note, "circle", {cx: x(event.node), cy: y + 6, r: 3.5});
    const text = onLane ? [event.role, event.text].filter(Boolean).join(": ") : `${event.node} ${event.text}`;
    caption(note, onLane ? x(event.node) + 8 : SEQUENCE_LEFT, y, text, "messages" in event ? "exchange" : "bold " + event.kind);
  });
  svg.setAttribute("viewBox", `0 0 ${WIDTH} ${height}`);
}

function drawArrow(parent, from, to, y, message) {
  const direction = to > from ? 1 : -1, end = message.dropped ? to - 14 * direction : to;
  const style = "arrow" + (message.dropped ? " dropped" : message.fate ? " late" : "");
  shape(parent, "path", {class: style, d: from === to ? `M${from} ${y - 2}h24v5h-24` : `M${from} ${y}H${end}`});
  if (message.dropped) label(parent, end, y + 4, "✖", "middle fault");
  else shape(parent, "path", {d: `M${to} ${from === to ? y + 3 : y}l${-8 * direction} -3.5v7z`});
}
