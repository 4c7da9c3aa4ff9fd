// Helpers shared by the timeline and the log strips. Text from the run only ever reaches the page as text nodes.

const WIDTH = 1200;
const byId = id => document.getElementById(id);
// prose splits text into strings, and code elements for what is between backticks.
const prose = text => text.split(/`([^`]+)`/).map((part, i) => {
  return i % 2 ? Object.assign(document.createElement("code"), {textContent: part}) : part;
});
// From one minute on, this is the format of the text reports.
const inUnits = s => {
  const units = { d: s / 86400, h: s % 86400 / 3600, m: s % 3600 / 60, s: s < 86400 ? s % 60 : 0 };
  return Object.entries(units).filter(([, n]) => n >= 1).map(([unit, n]) => Math.floor(n) + unit).join("");
};
const seconds = ({ seconds: s }) => {
  if (s < 60) return s.toFixed(3) + " s";
  return s < 3600 ? Math.floor(s / 60) + "m" + (s % 60).toFixed(3) + "s" : inUnits(s);
};
// withDecimals formats a time of any size with that many decimals of a second, such as 2d0.412s.
const withDecimals = (s, decimals) => {
  const scale = 10 ** decimals, ticks = Math.round(s * scale);
  const rest = ticks % (60 * scale), minutes = inUnits((ticks - rest) / scale);
  return minutes + (rest / scale).toFixed(decimals) + (minutes ? "s" : " s");
};
// distinctTimes formats increasing times in the coarsest format in which neighbours differ.
// The simulated clock counts microseconds, so the last format always suffices.
const distinctTimes = times => {
  const formats = [s => seconds({seconds: s}), s => withDecimals(s, 3), s => withDecimals(s, 6)];
  return formats.map(format => times.map(format)).find(texts => texts.every((text, i) => text !== texts[i - 1]));
};
const roughly = s => {
  if (s < 1) return Math.round(s * 1000) + " ms";
  return s < 60 ? Math.round(s) + " s" : inUnits(s);
};
const clamp = (n, low, high) => Math.max(low, Math.min(n, high));

const shortened = (text, room) => text.length <= room ? text : text.slice(0, Math.max(1, room - 1)) + "…";

// asOf returns the value that a list of changes had at an event index.
const asOf = (changes, index) => changes?.findLast(change => change.index <= index)?.value;

function shape(parent, tag, attributes, text = "") {
  const node = document.createElementNS(parent.namespaceURI, tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.textContent = text;
  return parent.appendChild(node);
}

const label = (parent, x, y, text, style = "") => shape(parent, "text", {x, y, class: style}, text);
const box = (parent, x, y, width, height, style, fill = "inherit") => shape(parent, "rect", {x, y, width, height, class: style, fill});

// fittedLabel centres text at x and condenses it if it would be wider than width.
function fittedLabel(parent, x, y, text, width, style = "") {
  const node = label(parent, x, y, text, "middle " + style);
  if (text.length * 6.5 <= width) return;
  node.setAttribute("textLength", width);
  node.setAttribute("lengthAdjust", "spacingAndGlyphs");
}

function withTooltip(parent, text) {
  const group = shape(parent, "g", {});
  shape(group, "title", {}, text);
  return group;
}
