// The node state: what run --at prints for the selected partition.

function add(parent, tag, text = "") {
  const node = parent.appendChild(document.createElement(tag));
  node.textContent = text;
  return node;
}

const REPLICA_COLUMNS = {
  "Broker": r => `${r.broker} ${r.role}`,
  "Believes": r => [r.leader_epoch >= 0 && `epoch ${r.leader_epoch}, ISR [${(r.isr ?? []).join(" ")}]`, r.believes],
  "Log": r => [r.log, `start ${r.log_start}, end ${r.log_end}, HW ${r.high_watermark}` + (r.last_stable_offset < 0 ? "" : `, LSO ${r.last_stable_offset}`)],
  "Epoch cache": r => r.epoch_cache,
  "Producers": r => r.producers,
  "Open transactions": r => r.open_transactions,
  "Waits": r => r.waits,
};

// sidesAsOf returns a partition's state on each cluster that has a replica of it.
function sidesAsOf(trace, states, index) {
  const replicas = (states?.replicas ?? []).map(changes => asOf(changes, index)).filter(Boolean);
  return trace.clusters
    .map((cluster, c) => ({...asOf(states?.sides[c], index), replicas: replicas.filter(r => cluster.brokers.includes(r.broker))}))
    .filter(side => side.cluster && side.replicas.length);
}

function showState(trace, partition, event, messages) {
  const root = byId("state");
  root.replaceChildren();
  for (const side of sidesAsOf(trace, partition.states, event.index)) {
    add(root, "h3", `${side.cluster}/${side.partition}: leader ${side.leader} in epoch ${side.leader_epoch}, ISR [${side.isr.join(" ")}]`);
    const m = side.mirror;
    if (m) add(root, "p", `Mirror ${m.name} from ${m.source}: desired ${m.desired}, stored ${m.stored}, LME ${m.lme}, coordinator ${m.coordinator}`);
    add(root, "p", "Configs: " + side.configs.join("; "));
    if (side.groups) add(root, "p", "Committed offsets: " + side.groups.join("; "));
    const table = add(root, "table"), head = add(table, "tr");
    for (const name of Object.keys(REPLICA_COLUMNS)) add(head, "th", name);
    for (const replica of side.replicas) {
      const row = add(table, "tr");
      for (const value of Object.values(REPLICA_COLUMNS)) add(row, "td", [value(replica)].flat().filter(Boolean).join("\n"));
    }
  }
  const list = (title, items) => {
    if (items.length) add(root, "h3", title);
    for (const text of items) add(root, "p", text);
  };
  list("Active faults", trace.faults.filter(f => f.first <= event.index && (f.active || event.index < f.last)).map(f => f.text));
  const inFlight = messages.filter(m => m.sent_us / 1e6 <= event.seconds && m.event >= event.index && m.time_us > m.sent_us);
  list("Messages in flight", inFlight.map(m => `${m.node} → ${m.to}: ${messageText(m)}`));
}
