// @ts-check
// Line icons on a grid of 20 by 20.
import { html } from "./ui.js";

const PATHS = {
  logo: "M10 2l7 4v8l-7 4-7-4V6zM10 2v16M3 6l14 8M17 6L3 14",
  home: "M3 9.5L10 3l7 6.5M5 8v9h10V8",
  incidents: "M10 3l8 14H2zM10 8.5v3.5M10 14.5v.1",
  explore: "M3 9a6 6 0 1 0 12 0A6 6 0 1 0 3 9M13.5 13.5L17.5 17.5",
  services: "M2 8h5v4H2zM13 3h5v4h-5zM13 13h5v4h-5zM7 10h3M13 5h-3v10h3",
  nodes: "M3 3.5h14v5H3zM3 11.5h14v5H3zM6 6v.1M6 14v.1",
  receivers: "M3 6h7M14 6h3M3 14h3M10 14h7M10 6a2 2 0 1 0 4 0a2 2 0 1 0-4 0M6 14a2 2 0 1 0 4 0a2 2 0 1 0-4 0",
  clock: "M2.5 10a7.5 7.5 0 1 0 15 0a7.5 7.5 0 1 0-15 0M10 6v4l2.5 2",
  down: "M6 8l4 4 4-4",
};

/** @param {{name: keyof typeof PATHS}} props */
export const Icon = ({ name }) => html`<svg class="icon" viewBox="0 0 20 20" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
