// uPlot in this theme, with bands and marks. All charts share the cursor, and dragging over one sets the time range.
import { html, loadScript, useEffect, useRef, useState } from "./ui.js";
import { zoomTo } from "./time-range.js";
import { clock } from "./words.js";

const SYNC = "link";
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
    });
    return () => (gone = true);
  }, [content, theme]);
  useEffect(() => {
    const watch = new ResizeObserver(() => plot.current && place.current && plot.current.setSize({ width: place.current.clientWidth, height }));
    watch.observe(place.current);
    return () => {
      watch.disconnect();
      plot.current?.destroy();
    };
  }, []);
  return html`<figure class="chart"><figcaption class="title">${title}</figcaption>
    <div ref=${place} role="img" aria-label=${"Chart of " + series.map((one) => one.label).join(", ")} style=${{ minHeight: height + 18 + "px" }}></div></figure>`;
}

function optionsOf({ series, bands, marks, range, words, height, width }) {
  const axis = { stroke: colour("soft"), grid: { stroke: colour("line"), width: 1 }, ticks: { show: false }, font: "11px Inter, system-ui, sans-serif" };
  return {
    width, height, ms: 1e-3,
    cursor: { sync: { key: SYNC, setSeries: false }, drag: { x: true, y: false, setScale: false } },
    scales: { x: { time: true, range: () => range }, y: { range: (_, low, high) => [0, high > 0 ? high * 1.1 : 0.01] } },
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
      setSelect: [(plot) => {
        if (plot.select.width < 8) return;
        const at = (x) => plot.posToVal(x, "x");
        // Charts that share a cursor all get the selection, but only one has the mouse event.
        if (plot.cursor.event) zoomTo(at(plot.select.left), at(plot.select.left + plot.select.width));
        plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
      }],
    },
  };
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
    pen.textAlign = mark.label ? "right" : "center";
    pen.fillText(mark.label ? mark.label + " " : mark.shape, x, box.top + 11 * devicePixelRatio);
  }
  pen.restore();
}
