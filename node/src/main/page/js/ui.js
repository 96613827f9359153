// The one place that names the vendored view libraries, so that a change of version is a change here.
import htm from "../vendor/htm.module.js";
import { h, render } from "../vendor/preact.mjs";
import { useState, useEffect as useDeferredEffect, useLayoutEffect, useRef, useMemo, useErrorBoundary } from "../vendor/preact-hooks.mjs";
import { signal, computed, batch } from "../vendor/signals-core.mjs";

/** @type {(strings: TemplateStringsArray, ...values: any[]) => any} */
const html = htm.bind(h);

export { h, html, render, useState, useEffect, useLayoutEffect, useRef, useMemo, useErrorBoundary, signal, computed, batch };

/**
 * Preact cleans up an effect only after the next paint, when the component's elements are gone. This one ends with its component.
 * @param {() => any} effect @param {any[]} [dependencies]
 */
function useEffect(effect, dependencies) {
  const cleanUp = useRef(null);
  const end = () => {
    const last = cleanUp.current;
    cleanUp.current = null;
    if (typeof last === "function") last();
  };
  useLayoutEffect(() => end, []);
  useDeferredEffect(() => {
    cleanUp.current = effect();
    return end;
  }, dependencies);
}

/** Draws the component anew whenever one of the signals changes. The list must be the same at every call. */
export function useSignals(...signals) {
  const [, again] = useState(0);
  useEffect(() => {
    const ends = signals.map((one) => {
      let first = true;
      return one.subscribe(() => (first ? (first = false) : again((n) => n + 1)));
    });
    // something may have changed between drawing and subscribing
    again((n) => n + 1);
    return () => ends.forEach((end) => end());
  }, []);
}

const loading = new Map();

/** A classic script of ours, once; for libraries that are no modules and that not every view needs. */
export function loadScript(name) {
  if (!loading.has(name)) {
    loading.set(
      name,
      new Promise((done, failed) => {
        const script = document.createElement("script");
        script.src = new URL("../vendor/" + name, import.meta.url).href;
        script.onload = done;
        script.onerror = () => {
          loading.delete(name);
          failed(new Error(name + " could not be loaded from this node"));
        };
        document.head.append(script);
      }),
    );
  }
  return loading.get(name);
}
