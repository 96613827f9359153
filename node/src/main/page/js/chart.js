// uPlot in this theme, with bands and marks. All charts share the cursor, and dragging over one sets the time range.
import { html, loadScript, useEffect, useRef, useState } from "./ui.js";
import { zoomTo } from "./time-range.js";
import { clock } from "./words.js";

const SYNC = "link";
const DRAG_PIXELS_MIN = { mouse: 8, touch: 20 };
const TICK_SECONDS = [5, 10, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14400, 21600, 43200, ...[1, 2, 5, 10, 30, 90, 360, 3600].map((days) => days * 86400)];

/** A CSS variable of the theme by name, or a colour function as it is. */
const colour = (name) => name.includes("(") ? name : getComputedStyle(document.documentElement).getPropertyValue("--" + name).trim();

const alpha = (hex, share) => hex + Math.round(share * 255).toString(16).padStart(2, "0");

let styled = false;

function addStyle() {
  if (styled) return;
  styled = true;
  const sheet = document.createElement("link");
  sheet.rel = "stylesheet";
  sheet.href = new URL("../vendor/uPlot.min.css", import.meta.url).href;
  document.head.append(sheet);
}

/**
 * @param series [{label, values, colour, width?, dash?, fill?}], values beside times, null where not known
 * @param bands [[upper, lower, colour]], by place in series
 * @param marks [{time, level, shape, label?}], vertical lines
 */
export function Chart({ title, times, series, bands = [], marks = [], range, words, height = 170 }) {
  const content = JSON.stringify([times, series, marks, range]);
  const place = useRef();
  const plot = useRef(null);
  const [theme, setTheme] = useState(0);
  // Drawing again would end a drag, so new data waits while the chart is held.
  const [held, setHeld] = useState(null);
  const hold = () => {
    const released = new AbortController();
    const release = () => {
      released.abort();
      setHeld(null);
    };
    ["pointerup", "pointercancel"].forEach((type) => addEventListener(type, release, { signal: released.signal }));
    setHeld(content);
  };
  useEffect(() => {
    const media = matchMedia("(prefers-color-scheme: dark)");
    const changed = () => setTheme((n) => n + 1);
    media.addEventListener("change", changed);
    return () => media.removeEventListener("change", changed);
  }, []);
  useEffect(() => {
    let gone = false;
    addStyle();
    loadScript("uPlot.iife.min.js").then(() => {
      if (gone || !place.current) return;
      const options = optionsOf({ series, bands, marks, range, words, height, width: place.current.clientWidth });
      plot.current?.destroy();
      plot.current = new globalThis.uPlot(options, [times, ...series.map((one) => one.values)], place.current);
      zoomByTouch(plot.current);
    });
    return () => (gone = true);
  }, [held ?? content, theme]);
  useEffect(() => {
    const watch = new ResizeObserver(() => plot.current && place.current && plot.current.setSize({ width: place.current.clientWidth, height }));
    watch.observe(place.current);
    return () => {
      watch.disconnect();
      plot.current?.destroy();
    };
  }, []);
  return html`<figure class="chart"><figcaption class="title">${title}</figcaption>
    <div ref=${place} onPointerDown=${hold} role="img" aria-label=${"Chart of " + series.map((one) => one.label).join(", ")} style=${{ minHeight: height + 18 + "px" }}></div></figure>`;
}

function optionsOf({ series, bands, marks, range, words, height, width }) {
  const axis = { stroke: colour("soft"), grid: { stroke: colour("line"), width: 1 }, ticks: { show: false }, font: "11px Inter, system-ui, sans-serif" };
  return {
    width, height, ms: 1e-3,
    cursor: { sync: { key: SYNC, setSeries: false }, drag: { x: true, y: false, setScale: false } },
    legend: { markers: { dash: (_, at) => (series[at - 1]?.dash ? "dotted" : "solid") } },
    scales: { x: { time: true, range: () => range }, y: { range: (_, low, high) => [Math.min(0, low * 1.1), high > 0 ? high * 1.1 : 0.01] } },
    axes: [
      { ...axis, space: 64, incrs: TICK_SECONDS, size: 24, values: (_, ticks, __, ___, step) => ticks.map((tick) => tickOf(tick, step)) },
      { ...axis, size: 58, space: 32, values: (_, ticks) => ticks.map((tick) => words(tick)) },
    ],
    series: [
      { label: "time", value: (_, at) => (at === null ? "" : clock(at * 1000)) },
      ...series.map((one) => ({
        label: one.label, stroke: colour(one.colour), width: one.width ?? 1.6, dash: one.dash, spanGaps: one.continuous,
        fill: one.fill ? alpha(colour(one.colour), 0.1) : undefined, points: { show: !one.continuous && one.values.filter(Number.isFinite).length < 4, size: 4 },
        value: (_, value, __, at) => (at === null || at === undefined ? "" : value === null || value === undefined ? "unknown" : words(value)),
      })),
    ],
    bands: bands.map(([upper, lower, name]) => ({ series: [upper + 1, lower + 1], fill: alpha(colour(name), 0.16) })),
    hooks: {
      draw: [(plot) => drawMarks(plot, marks)],
      // Charts that share a cursor all get the selection, but only one has the mouse event.
      setSelect: [(plot) => endSelection(plot, Boolean(plot.cursor.event) && plot.select.width >= DRAG_PIXELS_MIN.mouse)],
    },
  };
}

function endSelection(plot, zoom) {
  const { left, width } = plot.select;
  if (zoom) zoomTo(plot.posToVal(left, "x"), plot.posToVal(left + width, "x"));
  plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
}

/** uPlot knows only the mouse. A vertical swipe still scrolls the page, which cancels the pointer. */
function zoomByTouch(plot) {
  const { over } = plot;
  let from = 0;
  const on = (type, handle) => over.addEventListener(type, (event) => {
    if (event.pointerType === "touch" && event.isPrimary) handle(Math.max(0, Math.min(over.clientWidth, event.clientX - over.getBoundingClientRect().left)));
  });
  on("pointerdown", (x) => (from = x));
  on("pointermove", (x) => plot.setSelect({ left: Math.min(from, x), top: 0, width: Math.abs(x - from), height: over.clientHeight }, false));
  on("pointerup", () => endSelection(plot, plot.select.width >= DRAG_PIXELS_MIN.touch));
  on("pointercancel", () => endSelection(plot, false));
}

const two = (n) => String(n).padStart(2, "0");

function tickOf(tick, step) {
  const at = new Date(tick * 1000);
  const hm = two(at.getHours()) + ":" + two(at.getMinutes());
  if (step < 60) return hm + ":" + two(at.getSeconds());
  return step < 86400 && at.getHours() + at.getMinutes() > 0 ? hm : two(at.getMonth() + 1) + "-" + two(at.getDate());
}

function drawMarks(plot, marks) {
  const { ctx: pen, bbox: box } = plot;
  const written = [];
  pen.save();
  for (const mark of marks) {
    const x = plot.valToPos(mark.time, "x", true);
    if (x < box.left || x > box.left + box.width) continue;
    pen.strokeStyle = pen.fillStyle = colour(mark.level);
    pen.lineWidth = 1;
    pen.setLineDash([4, 4]);
    pen.beginPath();
    pen.moveTo(x, box.top);
    pen.lineTo(x, box.top + box.height);
    pen.stroke();
    pen.font = "600 " + 11 * devicePixelRatio + "px Inter, system-ui, sans-serif";
    pen.textBaseline = "alphabetic";
    pen.textAlign = "left";
    // A label goes to whichever side of its line is free, and is left out if neither is. Earlier marks in the list go first.
    const text = mark.label ?? mark.shape, { width } = pen.measureText(text), gap = 3 * devicePixelRatio;
    const sides = !mark.label ? [x - width / 2] : mark.level === "series2" ? [x - width - gap, x + gap] : [x + gap, x - width - gap];
    const left = sides.find((at) => at >= 0 && at + width <= pen.canvas.width && written.every(([from, to]) => at >= to + gap || at + width + gap <= from));
    if (left === undefined) continue;
    written.push([left, left + width]);
    pen.fillText(text, left, box.top - 4 * devicePixelRatio);
  }
  pen.restore();
}
