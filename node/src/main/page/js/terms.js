// @ts-check
// Explains a technical term where it appears, on hover, focus or tap.
import { html, useState } from "./ui.js";

const TERMS = {
  voter: "One of up to five hosts that agree on alerts, silences and settings. A majority of them must be reachable for changes.",
  "non-voter": "A host that measures and answers queries like any other, and follows the voters' decisions.",
  leader: "The voter that evaluates alert rules and sends notifications. If it fails, another takes over within seconds.",
  quorum: "A majority of the voters. Without one, measuring goes on but settings cannot change.",
  link: "One direction between two hosts, measured with small UDP probes.",
  RTT: "Round-trip time: how long a probe takes to reach the other host and return.",
  IPDV: "Inter-packet delay variation, or jitter: the difference between the delays of consecutive probes (RFC 3393).",
  loss: "The share of probes that got no reply.",
  p50: "The median: half of the measurements were faster.",
  p95: "95% of the measurements were faster than this.",
  p99: "99% of the measurements were faster than this.",
  target: "A URL, port or name outside the mesh that several hosts probe.",
  drain: "A period in which a host is still measured but raises no alerts, for maintenance.",
  pressure: "The share of time in which some task on the host had to wait for this resource (Linux PSI).",
  steal: "CPU time that the hypervisor gave to other virtual machines.",
  throttling: "The share of time in which a container or service hit its CPU limit.",
  onset: "When the measurements first changed. The alert fires a little later.",
  detected: "When the rule's condition first held. The fault may have begun earlier: see the charts.",
  confidence: "How clearly this suspect stands out from the baseline and from other suspects. Only a high one pages.",
  pending: "The condition holds, but not yet for long enough to notify anyone.",
  inhibited: "Not sent, because another alert explains it.",
  receiver: "A destination for notifications, such as a chat channel, a mailbox or a pager.",
  zone: "A host's place, such as region/site/rack. Links that fail together are grouped by it.",
  STAMP: "The standard protocol of the link probes (RFC 8762).",
  "loop lag": "How late the daemon's probing thread ran. Measurements taken while it is late are not blamed on the network.",
  coverage: "The share of the period for which there are measurements.",
  "critical path": "The spans that the request was waiting for. Only shortening these makes it faster.",
  TraceQL: "A query language for traces. { status = error && duration > 1s } finds traces with a span that is both.",
};

const TIP_PIXELS = 300;

/** @param {{name: keyof typeof TERMS, children?: any}} props */
export function Term({ name, children }) {
  const [place, setPlace] = useState(null);
  const show = (/** @type {any} */ event) => {
    const box = event.currentTarget.getBoundingClientRect();
    const vertical = box.bottom > innerHeight - 170 ? { bottom: innerHeight - box.top + 6 + "px" } : { top: box.bottom + 6 + "px" };
    setPlace({ left: Math.max(8, Math.min(box.left, innerWidth - TIP_PIXELS - 8)) + "px", ...vertical });
  };
  const hide = () => setPlace(null);
  return html`<button type="button" class="term" aria-describedby=${place ? "term-tip" : undefined} onMouseEnter=${show} onFocus=${show} onClick=${show}
    onMouseLeave=${hide} onBlur=${hide} onKeyDown=${(/** @type {KeyboardEvent} */ event) => event.key === "Escape" && hide()}>${children ?? name}</button>
    ${place && html`<span class="tip" id="term-tip" role="tooltip" style=${place}>${TERMS[name]}</span>`}`;
}
